import { evidenceBondsAbi } from '@nexus/chain/abi/EvidenceBonds'
import type { Hex } from '@nexus/kit/canonical'
import { DAY, HOUR } from '@nexus/kit/time'
import { eventsOf, type Job, type KeeperCall, sourceOf } from '../tasks/job.ts'
import { idText } from './pool-tokens.ts'
import { possible } from './possible.ts'

const KIND = 'committee'
const MAX_PAID = 50

/**
 * Shares out the bonds that a committee has lost, once the time to report losses is over and no more can be lost: to the covers and pools whose loss was reported,
 * and the rest to the commons. Only a proved offence causes this work, so it has no budget.
 */
export function createCompensationJob(address: Hex): Job {
  const bonds = { address, abi: evidenceBondsAbi } as const
  const events = eventsOf(evidenceBondsAbi, 'CommitteeBonded', 'HarmReported', 'BondsDivided')
  const source = sourceOf('bonds', address, events, ({ eventName, args }) => [
    {
      kind: KIND,
      id: `${args.configVersion}`,
      value: eventName === 'HarmReported' ? `${args.book} ${args.coverId}` : '',
    },
  ])
  return {
    kind: KIND,
    sources: [source],
    async plan(id, view) {
      const now = view.head.timestamp
      const args = [Number(id)]
      const stepOf = (functionName: string, of: readonly unknown[], cover: unknown = 'COVER'): KeeperCall => ({
        key: `${functionName}-bonds:${of.join(':')}`,
        call: { ...bonds, functionName, args: of },
        what: `share out the lost bonds of committee ${id}`,
        command: `nexus operator claim ${cover}`,
      })
      const [{ isDivided, lostBonds }, closesAt, freeAt] = await Promise.all([
        view.read<{ isDivided: boolean; lostBonds: number }>({ ...bonds, functionName: 'accountOf', args }),
        view.read<bigint>({ ...bonds, functionName: 'closesAt', args }),
        view.read<bigint>({ ...bonds, functionName: 'freeAt', args }),
      ])
      // The announcement of the next committee moves this time, and so does the end of a hearing.
      const dividesAt = Math.max(Number(closesAt), Number(freeAt))
      if (!isDivided && now < dividesAt) return { lookAt: Math.min(dividesAt, now + DAY) }
      if (lostBonds === 0) return {}
      if (!isDivided) return { steps: [stepOf('divide', args)], lookAt: now + DAY }
      const reported = [...new Set(view.values(KIND, id))].map(value => value.split(' '))
      const harms = await Promise.all(
        reported.map(async ([book, coverId = '0']) => {
          const of = [book, BigInt(coverId)]
          const harm = await view.read<{ assets: bigint; isPaid: boolean }>({
            ...bonds,
            functionName: 'harmOf',
            args: of,
          })
          return harm.assets > 0n && !harm.isPaid ? [stepOf('compensate', of, idText(BigInt(coverId)))] : []
        }),
      )
      const unpaid = harms.flat()
      const steps = (await possible(view, [...unpaid, stepOf('payCommons', args)])).slice(0, MAX_PAID)
      if (unpaid.length === 0) return { steps }
      const message = `${unpaid.length} losses by false evidence of committee ${id} are not compensated. Anyone can pay them: ${unpaid[0]?.command}`
      return { steps, overdue: [{ code: 'payout-late', message, afterSeconds: HOUR }], lookAt: now + DAY }
    },
  }
}
