import ar from '../../src/receipt/words/ar.json' with { type: 'json' }
import en from '../../src/receipt/words/en.json' with { type: 'json' }
import es from '../../src/receipt/words/es.json' with { type: 'json' }
import fr from '../../src/receipt/words/fr.json' with { type: 'json' }
import sw from '../../src/receipt/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type ReceiptMessages = typeof en
