import ar from '../../../../../dapp/src/words/money/ar.json' with { type: 'json' }
import en from '../../../../../dapp/src/words/money/en.json' with { type: 'json' }
import es from '../../../../../dapp/src/words/money/es.json' with { type: 'json' }
import fr from '../../../../../dapp/src/words/money/fr.json' with { type: 'json' }
import sw from '../../../../../dapp/src/words/money/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type MoneyMessages = typeof en
