import { expect } from 'chai'
import { ar as arAgent } from '../../dapp/src/agent/words/ar.ts'
import { en as enAgent } from '../../dapp/src/agent/words/en.ts'
import { es as esAgent } from '../../dapp/src/agent/words/es.ts'
import { fr as frAgent } from '../../dapp/src/agent/words/fr.ts'
import { sw as swAgent } from '../../dapp/src/agent/words/sw.ts'
import { ar as arComplaint } from '../../dapp/src/complaint/words/ar.ts'
import { en as enComplaint } from '../../dapp/src/complaint/words/en.ts'
import { es as esComplaint } from '../../dapp/src/complaint/words/es.ts'
import { fr as frComplaint } from '../../dapp/src/complaint/words/fr.ts'
import { sw as swComplaint } from '../../dapp/src/complaint/words/sw.ts'
import { ar as arEvidence } from '../../dapp/src/evidence/words/ar.ts'
import { en as enEvidence } from '../../dapp/src/evidence/words/en.ts'
import { es as esEvidence } from '../../dapp/src/evidence/words/es.ts'
import { fr as frEvidence } from '../../dapp/src/evidence/words/fr.ts'
import { sw as swEvidence } from '../../dapp/src/evidence/words/sw.ts'
import { ar as arOperators } from '../../dapp/src/operators/words/ar.ts'
import { en as enOperators } from '../../dapp/src/operators/words/en.ts'
import { es as esOperators } from '../../dapp/src/operators/words/es.ts'
import { fr as frOperators } from '../../dapp/src/operators/words/fr.ts'
import { sw as swOperators } from '../../dapp/src/operators/words/sw.ts'
import { ar as arPasskeys } from '../../dapp/src/passkeys/words/ar.ts'
import { en as enPasskeys } from '../../dapp/src/passkeys/words/en.ts'
import { es as esPasskeys } from '../../dapp/src/passkeys/words/es.ts'
import { fr as frPasskeys } from '../../dapp/src/passkeys/words/fr.ts'
import { sw as swPasskeys } from '../../dapp/src/passkeys/words/sw.ts'
import { ar as arPayments } from '../../dapp/src/payments/words/ar.ts'
import { en as enPayments } from '../../dapp/src/payments/words/en.ts'
import { es as esPayments } from '../../dapp/src/payments/words/es.ts'
import { fr as frPayments } from '../../dapp/src/payments/words/fr.ts'
import { sw as swPayments } from '../../dapp/src/payments/words/sw.ts'
import { ar as arPools } from '../../dapp/src/pools/words/ar.ts'
import { en as enPools } from '../../dapp/src/pools/words/en.ts'
import { es as esPools } from '../../dapp/src/pools/words/es.ts'
import { fr as frPools } from '../../dapp/src/pools/words/fr.ts'
import { sw as swPools } from '../../dapp/src/pools/words/sw.ts'
import { ar as arRail } from '../../dapp/src/rail/words/ar.ts'
import { en as enRail } from '../../dapp/src/rail/words/en.ts'
import { es as esRail } from '../../dapp/src/rail/words/es.ts'
import { fr as frRail } from '../../dapp/src/rail/words/fr.ts'
import { sw as swRail } from '../../dapp/src/rail/words/sw.ts'
import { ar as arReceipt } from '../../dapp/src/receipt/words/ar.ts'
import { en as enReceipt } from '../../dapp/src/receipt/words/en.ts'
import { es as esReceipt } from '../../dapp/src/receipt/words/es.ts'
import { fr as frReceipt } from '../../dapp/src/receipt/words/fr.ts'
import { sw as swReceipt } from '../../dapp/src/receipt/words/sw.ts'
import { ar as arRound } from '../../dapp/src/round/words/ar.ts'
import { en as enRound } from '../../dapp/src/round/words/en.ts'
import { es as esRound } from '../../dapp/src/round/words/es.ts'
import { fr as frRound } from '../../dapp/src/round/words/fr.ts'
import { sw as swRound } from '../../dapp/src/round/words/sw.ts'
import { ar as arSupervision } from '../../dapp/src/supervision/words/ar.ts'
import { en as enSupervision } from '../../dapp/src/supervision/words/en.ts'
import { es as esSupervision } from '../../dapp/src/supervision/words/es.ts'
import { fr as frSupervision } from '../../dapp/src/supervision/words/fr.ts'
import { sw as swSupervision } from '../../dapp/src/supervision/words/sw.ts'
import { ar } from '../../dapp/src/words/ar.ts'
import { en } from '../../dapp/src/words/en.ts'
import { es } from '../../dapp/src/words/es.ts'
import { fr } from '../../dapp/src/words/fr.ts'
import { ar as arMoney } from '../../dapp/src/words/money/ar.ts'
import { en as enMoney } from '../../dapp/src/words/money/en.ts'
import { es as esMoney } from '../../dapp/src/words/money/es.ts'
import { fr as frMoney } from '../../dapp/src/words/money/fr.ts'
import { sw as swMoney } from '../../dapp/src/words/money/sw.ts'
import { sw } from '../../dapp/src/words/sw.ts'

const placesIn = (text: string) => [...text.matchAll(/\{\w+\}/g)].map(([place]) => place).sort()
const placesOf = (messages: Record<string, string>) =>
  Object.fromEntries(Object.entries(messages).map(([key, text]) => [key, placesIn(text)]))

const translated = {
  passkeys: [enPasskeys, { ar: arPasskeys, es: esPasskeys, fr: frPasskeys, sw: swPasskeys }],
  agent: [enAgent, { ar: arAgent, es: esAgent, fr: frAgent, sw: swAgent }],
  shared: [en, { ar, es, fr, sw }],
  complaint: [enComplaint, { ar: arComplaint, es: esComplaint, fr: frComplaint, sw: swComplaint }],
  money: [enMoney, { ar: arMoney, es: esMoney, fr: frMoney, sw: swMoney }],
  evidence: [enEvidence, { ar: arEvidence, es: esEvidence, fr: frEvidence, sw: swEvidence }],
  pools: [enPools, { ar: arPools, es: esPools, fr: frPools, sw: swPools }],
  rail: [enRail, { ar: arRail, es: esRail, fr: frRail, sw: swRail }],
  round: [enRound, { ar: arRound, es: esRound, fr: frRound, sw: swRound }],
  receipt: [enReceipt, { ar: arReceipt, es: esReceipt, fr: frReceipt, sw: swReceipt }],
  payments: [enPayments, { ar: arPayments, es: esPayments, fr: frPayments, sw: swPayments }],
  operators: [enOperators, { ar: arOperators, es: esOperators, fr: frOperators, sw: swOperators }],
  supervision: [enSupervision, { ar: arSupervision, es: esSupervision, fr: frSupervision, sw: swSupervision }],
} as const

describe('the texts of the web pages', () => {
  for (const [group, [english, others]] of Object.entries(translated))
    for (const [name, messages] of Object.entries(others))
      it(`say as much in "${name}" as in English: ${group}`, () => {
        expect(placesOf(messages)).to.deep.equal(placesOf(english))
      })
})
