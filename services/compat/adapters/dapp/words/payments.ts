import ar from '../../../../../dapp/src/payments/words/ar.json' with { type: 'json' }
import en from '../../../../../dapp/src/payments/words/en.json' with { type: 'json' }
import es from '../../../../../dapp/src/payments/words/es.json' with { type: 'json' }
import fr from '../../../../../dapp/src/payments/words/fr.json' with { type: 'json' }
import sw from '../../../../../dapp/src/payments/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type PaymentMessages = typeof en
