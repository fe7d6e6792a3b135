/** How money gets into the Safe of the seats. */
import { actionCall, defineAction } from '@nexus/actions/action'
import { findAsset, readBalance } from '@nexus/actions/asset'
import { requireCaughtUp } from '@nexus/actions/caught-up'
import { amountField } from '@nexus/actions/fields'
import { requireRiskAccepted } from '@nexus/actions/risk'
import { transferCall } from '@nexus/chain/token'
import { amountValue } from '@nexus/kit/message'
import { refusal } from '@nexus/kit/refusal'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { governanceOf } from '../contracts.ts'
import { say } from '../rail/messages.ts'
import { hasJustGiven } from '../rail/movements.ts'
import { againField } from './twins.ts'

const findFirstAsset = (chain: ChainReader) => findAsset(chain, Object.keys(chain.manifest.assets)[0] ?? '')

export const fundSafe = defineAction({
  name: 'nvm.fund',
  title: say('fund'),
  about: say('fundSafeAbout'),
  who: say('anyone'),
  done: say('funded'),
  fields: { amount: amountField(say('amount'), findFirstAsset), again: againField },
  async plan({ chain, account }, { amount: assets, again }) {
    const { safe } = governanceOf(chain.manifest)
    const asset = await findFirstAsset(chain)
    const balance = await readBalance(chain, asset.address, account)
    if (balance < assets) throw refusal('not-enough', say('lacksMoney', { balance: amountValue(balance, asset) }))
    const amount = amountValue(assets, asset)
    const sentence = say('fundSafeCall', { amount, treasury: { account: safe } })
    await requireCaughtUp(chain, account)
    const isRepeat = await hasJustGiven(chain, { token: asset.address, from: account, to: safe, assets })
    return {
      calls: [actionCall(sentence, transferCall(asset.address, safe, assets))],
      warnings: isRepeat ? [requireRiskAccepted({ again }, 'already-funded', say('fundedBefore', { amount }))] : [],
    }
  },
})
