import ar from '../../../../../dapp/src/complaint/words/ar.json' with { type: 'json' }
import en from '../../../../../dapp/src/complaint/words/en.json' with { type: 'json' }
import es from '../../../../../dapp/src/complaint/words/es.json' with { type: 'json' }
import fr from '../../../../../dapp/src/complaint/words/fr.json' with { type: 'json' }
import sw from '../../../../../dapp/src/complaint/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type ComplaintMessages = typeof en
