import arNow from '../../../../../dapp/src/rail/words/ar.json' with { type: 'json' }
import enNow from '../../../../../dapp/src/rail/words/en.json' with { type: 'json' }
import esNow from '../../../../../dapp/src/rail/words/es.json' with { type: 'json' }
import frNow from '../../../../../dapp/src/rail/words/fr.json' with { type: 'json' }
import swNow from '../../../../../dapp/src/rail/words/sw.json' with { type: 'json' }
import retired from './retired.json' with { type: 'json' }

export const ar = { ...arNow, ...retired.rail.ar }
export const en = { ...enNow, ...retired.rail.en }
export const es = { ...esNow, ...retired.rail.es }
export const fr = { ...frNow, ...retired.rail.fr }
export const sw = { ...swNow, ...retired.rail.sw }
export type RailMessages = typeof en
