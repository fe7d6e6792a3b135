import ar from '../../../../../dapp/src/operators/words/ar.json' with { type: 'json' }
import en from '../../../../../dapp/src/operators/words/en.json' with { type: 'json' }
import es from '../../../../../dapp/src/operators/words/es.json' with { type: 'json' }
import fr from '../../../../../dapp/src/operators/words/fr.json' with { type: 'json' }
import sw from '../../../../../dapp/src/operators/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type OperatorMessages = typeof en
