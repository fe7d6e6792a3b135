import ar from '../../../../../dapp/src/rail/words/ar.json' with { type: 'json' }
import en from '../../../../../dapp/src/rail/words/en.json' with { type: 'json' }
import es from '../../../../../dapp/src/rail/words/es.json' with { type: 'json' }
import fr from '../../../../../dapp/src/rail/words/fr.json' with { type: 'json' }
import sw from '../../../../../dapp/src/rail/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type RailMessages = typeof en
