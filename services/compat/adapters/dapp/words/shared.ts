import arNow from '../../../../../dapp/src/words/ar.json' with { type: 'json' }
import enNow from '../../../../../dapp/src/words/en.json' with { type: 'json' }
import esNow from '../../../../../dapp/src/words/es.json' with { type: 'json' }
import frNow from '../../../../../dapp/src/words/fr.json' with { type: 'json' }
import swNow from '../../../../../dapp/src/words/sw.json' with { type: 'json' }
import retired from './retired.json' with { type: 'json' }

export const ar = { ...arNow, ...retired.shared.ar }
export const en = { ...enNow, ...retired.shared.en }
export const es = { ...esNow, ...retired.shared.es }
export const fr = { ...frNow, ...retired.shared.fr }
export const sw = { ...swNow, ...retired.shared.sw }
