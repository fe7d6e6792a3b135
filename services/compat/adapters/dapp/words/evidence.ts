import arNow from '../../../../../dapp/src/evidence/words/ar.json' with { type: 'json' }
import enNow from '../../../../../dapp/src/evidence/words/en.json' with { type: 'json' }
import esNow from '../../../../../dapp/src/evidence/words/es.json' with { type: 'json' }
import frNow from '../../../../../dapp/src/evidence/words/fr.json' with { type: 'json' }
import swNow from '../../../../../dapp/src/evidence/words/sw.json' with { type: 'json' }
import retired from './retired.json' with { type: 'json' }

export const ar = { ...arNow, ...retired.evidence.ar }
export const en = { ...enNow, ...retired.evidence.en }
export const es = { ...esNow, ...retired.evidence.es }
export const fr = { ...frNow, ...retired.evidence.fr }
export const sw = { ...swNow, ...retired.evidence.sw }
export type EvidenceMessages = typeof en
