/** The end of an earlier generation's committee. It has no successor in its own registry, so only a notice frees its bonds. */

import { generationOf } from '@nexus/chain/generations'
import { DAY, durationText, formatUtcSeconds } from '@nexus/kit/time'
import { listHeldBonds } from '@nexus/staking/operator-bonds/held'
import { readBondTerms, requireBonds } from '@nexus/staking/operator-bonds/terms'
import { listWork, type Work } from '../../upgrade/work.ts'
import { type Item, type Step, send, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { findOtherPoolsEnd } from './file.ts'
import { manifestNameOf } from './folder.ts'

/** As in EvidenceBonds. */
const NOTICE_SECONDS = 180 * DAY
const GAS = 200_000n

const dayOf = (time: number) => formatUtcSeconds(time).slice(0, 10)

/** How long a committee must go on, and so how long its operators need two bonds. */
export async function describeService(world: World, known?: readonly Work[]): Promise<string> {
  const { now, manifest, bondAssets } = world
  const work = known ?? (await listWork(world, now, findOtherPoolsEnd(world.file, generationOf(manifest))))
  const until = Math.max(now, ...work.map(one => one.until))
  const { liabilitySeconds } = await readBondTerms(world)
  const service =
    work.length > 0
      ? `the earlier committee serves at least until ${dayOf(until)}, and until its payouts are paid and can no longer be reversed (${work.map(one => one.text).join('; ')})`
      : `the earlier committee has no work left: add "retired": true to generations.${generationOf(manifest)}`
  if (bondAssets === 0n) return service
  return `${service}. Its notice then takes ${durationText(NOTICE_SECONDS)}, and its liability ${durationText(liabilitySeconds)}: operators need two bonds at least until ${dayOf(until + NOTICE_SECONDS + liabilitySeconds)}`
}

/** INV-UP-2: apply gives no notice, and closes no committee, while its generation has work. */
export const planRetirement: Step = async world => {
  const { work, ignored = [] } = world
  if (!work || world.hasEnded) return []
  const steps = await planEnd(world, work)
  if (ignored.length === 0) return steps
  const text = `the retirement does not wait for these, and nobody measures or confirms them once the committee is closed: ${ignored.join('; ')}. To wait for a pool, see "Retire the earlier committee" in docs/how-to/brake.md`
  return [...steps, warning(text)]
}

async function planEnd(world: World, work: readonly Work[]): Promise<Item[]> {
  const { file, manifest, inForce, now } = world
  if (work.length > 0 || !inForce || !file.generations?.[generationOf(manifest)]?.retired)
    return [wait(await describeService(world, work))]
  const { version } = inForce
  const bonds = requireBonds(world)
  const { endsBy } = await world.client.readContract({ ...bonds, functionName: 'accountOf', args: [version] })
  if (endsBy > now) {
    const freeAt = endsBy + (await readBondTerms(world)).liabilitySeconds
    return [
      wait(
        `an apply after ${formatUtcSeconds(endsBy)} closes the committee and stops its services. Its bonds are free from ${dayOf(freeAt)} at the earliest`,
      ),
    ]
  }
  if (endsBy > 0) {
    const call = { ...bonds, label: `close committee ${version}`, functionName: 'close', args: [version] }
    return [{ kind: 'change', text: call.label, gas: GAS, run: admin => send(admin, [call]) }]
  }
  const ours = (await listHeldBonds(world, 'payer', file.admin)).find(bond => bond.version === version)
  if (!ours)
    return [
      wait(
        `whoever paid a bond of committee ${version} gives notice: nexus operator leave --manifest ${manifestNameOf(generationOf(manifest))}`,
      ),
    ]
  const call = {
    ...bonds,
    label: `give notice for committee ${version}`,
    functionName: 'giveNotice',
    args: [ours.committeeId, ours.operator],
  }
  return [
    { kind: 'change', text: call.label, gas: GAS, from: file.admin, calls: async () => [call] },
    { kind: 'permanent', text: `the notice: after ${durationText(NOTICE_SECONDS)}, anyone can close the committee` },
  ]
}
