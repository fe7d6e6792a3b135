import arNow from '../../../../../dapp/src/round/words/ar.json' with { type: 'json' }
import enNow from '../../../../../dapp/src/round/words/en.json' with { type: 'json' }
import esNow from '../../../../../dapp/src/round/words/es.json' with { type: 'json' }
import frNow from '../../../../../dapp/src/round/words/fr.json' with { type: 'json' }
import swNow from '../../../../../dapp/src/round/words/sw.json' with { type: 'json' }
import retired from './retired.json' with { type: 'json' }

export const ar = { ...arNow, ...retired.round.ar }
export const en = { ...enNow, ...retired.round.en }
export const es = { ...esNow, ...retired.round.es }
export const fr = { ...frNow, ...retired.round.fr }
export const sw = { ...swNow, ...retired.round.sw }
export type RoundMessages = typeof en
