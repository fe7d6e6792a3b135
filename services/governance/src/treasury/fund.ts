/** How money gets into the Safe of the seats. */
import { actionCall, defineAction } from '@nexus/actions/action'
import { findAsset, readBalance } from '@nexus/actions/asset'
import { amountField } from '@nexus/actions/fields'
import { amountValue, refusal } from '@nexus/actions/message'
import { transferCall } from '@nexus/chain/token'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { governanceOf } from '../contracts.ts'
import { say } from '../rail/messages.ts'
import { hasJustGiven } from '../rail/movements.ts'

const findFirstAsset = (chain: ChainReader) => findAsset(chain, Object.keys(chain.manifest.assets)[0] ?? '')

export const fundSafe = defineAction({
  name: 'nvm.fund',
  title: say('fund'),
  about: say('fundSafeAbout'),
  who: say('anyone'),
  done: say('funded'),
  fields: { amount: amountField(say('amount'), findFirstAsset) },
  async plan({ chain, account }, { amount: assets }) {
    const { safe } = governanceOf(chain.manifest)
    const asset = await findFirstAsset(chain)
    const balance = await readBalance(chain, asset.address, account)
    if (balance < assets) throw refusal('not-enough', say('lacksMoney', { balance: amountValue(balance, asset) }))
    const amount = amountValue(assets, asset)
    const sentence = say('fundSafeCall', { amount, treasury: { account: safe } })
    const isRepeat = await hasJustGiven(chain, { token: asset.address, from: account, to: safe, assets })
    return {
      calls: [actionCall(sentence, transferCall(asset.address, safe, assets))],
      warnings: isRepeat ? [say('fundedBefore', { amount })] : [],
    }
  },
})
