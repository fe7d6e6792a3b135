import ar from '../../../../../dapp/src/evidence/words/ar.json' with { type: 'json' }
import en from '../../../../../dapp/src/evidence/words/en.json' with { type: 'json' }
import es from '../../../../../dapp/src/evidence/words/es.json' with { type: 'json' }
import fr from '../../../../../dapp/src/evidence/words/fr.json' with { type: 'json' }
import sw from '../../../../../dapp/src/evidence/words/sw.json' with { type: 'json' }

export { ar, en, es, fr, sw }
export type EvidenceMessages = typeof en
