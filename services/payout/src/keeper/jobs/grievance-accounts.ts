import { arbiterRegisterAbi } from '@nexus/chain/abi/ArbiterRegister'
import { grievanceLedgerAbi } from '@nexus/chain/abi/GrievanceLedger'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, HOUR } from '@nexus/kit/time'
import { pad } from 'viem'
import { eventsOf, type Job, sourceOf } from '../tasks/job.ts'
import { COMPLAINTS_BUDGET } from './complaints.ts'
import { possible } from './possible.ts'
import { lower, type Tokens } from './tokens.ts'

/** Pays people what the ledger of complaints has credited to them: compensation, settlements, bonds, and arbiters' fees. */
export function createLedgerJob(address: Hex, tokens: Tokens): Job {
  const kind = 'ledger-account'
  const ledger = { address, abi: grievanceLedgerAbi } as const
  // A person's account is the address; all others are hashes.
  const ofAccount = (account: Hex) => (BigInt(account) >> 160n === 0n ? [{ kind, id: `0x${account.slice(26)}` }] : [])
  const events = eventsOf(grievanceLedgerAbi, 'Moved', 'Collected', 'Withdrawn')
  const source = sourceOf('ledger', address, events, ({ eventName, args }) => {
    if (eventName === 'Withdrawn') return [{ kind, id: lower(args.owner) }]
    return ofAccount(eventName === 'Moved' ? args.to : args.account)
  })
  return {
    kind,
    sources: [source],
    async plan(owner, view) {
      const [assets, asset] = await Promise.all([
        view.read<bigint>({ ...ledger, functionName: 'balanceOf', args: [pad(lower(owner))] }),
        view.read<Hex>({ ...ledger, functionName: 'asset' }),
      ])
      if (assets === 0n) return {}
      const token = await tokens.get(view, asset)
      const what = `pay ${owner} the ${token.text(assets)} that complaints owe it`
      const command = `nexus complaint collect ${owner}`
      if (assets < token.minAssets) return { skipped: [{ what, why: 'it is less than gas.minTokens', command }] }
      const step = {
        key: `withdraw-ledger:${owner}:${assets}`,
        call: { ...ledger, functionName: 'withdraw', args: [owner] },
        what,
        command,
        budget: COMPLAINTS_BUDGET,
        weight: token.wholeTokens(assets),
      }
      const message = `complaints owe ${owner} ${token.text(assets)}. Anyone can pay it: ${command}`
      const overdue = [{ code: 'payout-late', message, afterSeconds: HOUR }]
      return { steps: [step], overdue, lookAt: view.head.timestamp + DAY }
    },
  }
}

/** Lists arbiters when their week of waiting is over, and releases the bonds of those who have left. */
export function createArbitersJob(address: Hex): Job {
  const kind = 'arbiter'
  const events = eventsOf(arbiterRegisterAbi, 'ArbiterJoined', 'ArbiterLeft')
  const source = sourceOf('arbiters', address, events, ({ eventName, args }) => {
    const value = eventName === 'ArbiterJoined' ? `list ${args.listableAt}` : `release ${args.releasableAt}`
    return [{ kind, id: lower(args.arbiter), value }]
  })
  return {
    kind,
    sources: [source],
    async plan(arbiter, view) {
      const [functionName, at] = view.values(kind, arbiter).at(-1)?.split(' ') ?? []
      if (!functionName) return {}
      if (view.head.timestamp < Number(at)) return { lookAt: Number(at) }
      const step = {
        key: `${functionName}-arbiter:${arbiter}:${at}`,
        call: { address, abi: arbiterRegisterAbi, functionName, args: [arbiter] },
        what: `${functionName} the arbiter ${arbiter}`,
        command: `nexus complaint arbiters ${functionName === 'list' ? 'enlist' : 'release'} ${arbiter}`,
        budget: COMPLAINTS_BUDGET,
      }
      return { steps: await possible(view, [step]) }
    },
  }
}
