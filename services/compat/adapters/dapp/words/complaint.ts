import arNow from '../../../../../dapp/src/complaint/words/ar.json' with { type: 'json' }
import enNow from '../../../../../dapp/src/complaint/words/en.json' with { type: 'json' }
import esNow from '../../../../../dapp/src/complaint/words/es.json' with { type: 'json' }
import frNow from '../../../../../dapp/src/complaint/words/fr.json' with { type: 'json' }
import swNow from '../../../../../dapp/src/complaint/words/sw.json' with { type: 'json' }
import retired from './retired.json' with { type: 'json' }

export const ar = { ...arNow, ...retired.complaint.ar }
export const en = { ...enNow, ...retired.complaint.en }
export const es = { ...esNow, ...retired.complaint.es }
export const fr = { ...frNow, ...retired.complaint.fr }
export const sw = { ...swNow, ...retired.complaint.sw }
export type ComplaintMessages = typeof en
