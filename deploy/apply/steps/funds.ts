import { amountText, readBalance } from '@nexus/actions/asset'
import { transferCall } from '@nexus/chain/token'
import { addressIn } from '@nexus/runtime/keys/keystore'
import { type Hex, parseEther } from 'viem'
import { etherText } from '../../network/requirements.ts'
import { names } from '../folder.ts'
import { findKeystore, isRevoked } from '../members.ts'
import { hasDesk } from '../payments/desk.ts'
import { countDisputeBonds } from '../schema.ts'
import { type AnyCall, type Item, type Step, warning } from '../step.ts'

const GAS = 100_000n

export const planFunds: Step = async world => {
  const { file, folder, client, asset, own, partners, serving, slashed, inForce } = world
  const disputeAssets = world.disputeAssets * BigInt(countDisputeBonds(file))
  const items: Item[] = []
  async function fund(name: string, to: Hex | undefined, wantedAssets: bigint, gas = file.funding.gas): Promise<void> {
    if (!to && !world.hasNode) return
    const gasWei = parseEther(gas)
    // The key may be stolen, and has no work left.
    if (to && slashed.has(to) && inForce?.isClosed) return
    const heldWei = to ? await client.getBalance({ address: to }) : 0n
    const heldAssets = to && !world.contracts ? await readBalance(world, asset.address, to) : 0n
    // The service spends while the owners of a Safe sign, and they must all find the same amount.
    const refill = world.safes.has(file.admin) ? gasWei : gasWei - heldWei
    const wei = heldWei * 2n < gasWei ? refill : 0n
    const assets = heldAssets < wantedAssets ? wantedAssets - heldAssets : 0n
    const amounts = [
      wei > 0n && `${etherText(wei, file.chain.id)} for gas`,
      assets > 0n && `${amountText(assets, asset)} for disputes`,
    ].filter(Boolean)
    if (amounts.length === 0) return
    items.push({
      kind: 'change',
      text: `send ${name} ${amounts.join(' and ')}`,
      gas: GAS,
      wei,
      assets,
      from: file.admin,
      async calls() {
        if (!to) throw new Error(`${name} has no key yet`)
        const label = `fund ${name}`
        const calls: AnyCall[] = wei > 0n ? [{ label, to, data: '0x', value: wei }] : []
        return assets > 0n ? [...calls, { label, ...transferCall(asset.address, to, assets) }] : calls
      },
      async after() {
        if (!to || !partners.some(({ card }) => card.operator === to)) return
        folder.lock.sponsored.push(to)
        await folder.saveLock()
      },
    })
  }
  for (const { name, registration } of own) await fund(name, registration?.operator, disputeAssets)
  await fund(names.keeper, world.keeper, 0n)
  if (file.payments) await fund(names.payments, world.provider, 0n, file.payments.funding.gas)
  function findAccount(name: string) {
    if (isRevoked(world, folder.lock.gasKeys?.[name])) return undefined
    if (!world.hasNode) return folder.lock.gasKeys?.[name]
    return folder.has(names.node, name) ? addressIn(findKeystore(folder, name)) : undefined
  }
  if (hasDesk(world)) await fund(names.desk, await findAccount(names.desk), 0n)
  if (file.gasPayer) await fund(names.gasPayer, await findAccount(names.gasPayer), 0n, file.gasPayer.gas)
  for (const { card, sponsored } of partners) {
    const address = card.operator
    const name = `${address} ("${card.organisation}")`
    // A partner could empty its account before each apply. So it is funded only once.
    if (sponsored && !serving.has(address) && !folder.lock.sponsored.includes(address))
      await fund(name, address, disputeAssets)
    else if ((await client.getBalance({ address })) === 0n)
      items.push(warning(`${name} has no money for gas, so it cannot anchor or dispute`))
  }
  return items
}
