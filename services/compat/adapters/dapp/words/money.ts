import arNow from '../../../../../dapp/src/words/money/ar.json' with { type: 'json' }
import enNow from '../../../../../dapp/src/words/money/en.json' with { type: 'json' }
import esNow from '../../../../../dapp/src/words/money/es.json' with { type: 'json' }
import frNow from '../../../../../dapp/src/words/money/fr.json' with { type: 'json' }
import swNow from '../../../../../dapp/src/words/money/sw.json' with { type: 'json' }
import retired from './retired.json' with { type: 'json' }

export const ar = { ...arNow, ...retired.money.ar }
export const en = { ...enNow, ...retired.money.en }
export const es = { ...esNow, ...retired.money.es }
export const fr = { ...frNow, ...retired.money.fr }
export const sw = { ...swNow, ...retired.money.sw }
export type MoneyMessages = typeof en
