import ar from '../../../../../dapp/src/round/words/ar.json' with { type: 'json' }
import en from '../../../../../dapp/src/round/words/en.json' with { type: 'json' }
import es from '../../../../../dapp/src/round/words/es.json' with { type: 'json' }
import fr from '../../../../../dapp/src/round/words/fr.json' with { type: 'json' }
import sw from '../../../../../dapp/src/round/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type RoundMessages = typeof en
