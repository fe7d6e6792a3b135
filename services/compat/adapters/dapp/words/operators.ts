import arNow from '../../../../../dapp/src/operators/words/ar.json' with { type: 'json' }
import enNow from '../../../../../dapp/src/operators/words/en.json' with { type: 'json' }
import esNow from '../../../../../dapp/src/operators/words/es.json' with { type: 'json' }
import frNow from '../../../../../dapp/src/operators/words/fr.json' with { type: 'json' }
import swNow from '../../../../../dapp/src/operators/words/sw.json' with { type: 'json' }
import retired from './retired.json' with { type: 'json' }

export const ar = { ...arNow, ...retired.operators.ar }
export const en = { ...enNow, ...retired.operators.en }
export const es = { ...esNow, ...retired.operators.es }
export const fr = { ...frNow, ...retired.operators.fr }
export const sw = { ...swNow, ...retired.operators.sw }
export type OperatorMessages = typeof en
