import ar from '../../../../../dapp/src/words/ar.json' with { type: 'json' }
import en from '../../../../../dapp/src/words/en.json' with { type: 'json' }
import es from '../../../../../dapp/src/words/es.json' with { type: 'json' }
import fr from '../../../../../dapp/src/words/fr.json' with { type: 'json' }
import sw from '../../../../../dapp/src/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
