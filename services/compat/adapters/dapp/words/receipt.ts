import ar from '../../../../../dapp/src/receipt/words/ar.json' with { type: 'json' }
import en from '../../../../../dapp/src/receipt/words/en.json' with { type: 'json' }
import es from '../../../../../dapp/src/receipt/words/es.json' with { type: 'json' }
import fr from '../../../../../dapp/src/receipt/words/fr.json' with { type: 'json' }
import sw from '../../../../../dapp/src/receipt/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type ReceiptMessages = typeof en
