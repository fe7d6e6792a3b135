import ar from '../../src/payments/words/ar.json' with { type: 'json' }
import en from '../../src/payments/words/en.json' with { type: 'json' }
import es from '../../src/payments/words/es.json' with { type: 'json' }
import fr from '../../src/payments/words/fr.json' with { type: 'json' }
import sw from '../../src/payments/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type PaymentMessages = typeof en
