import { createWiring } from '@nexus/actions/send-calls'
import { nexusValidationModuleAbi } from '@nexus/chain/abi/NexusValidationModule'
import { governanceOf } from '@nexus/governance/contracts'
import { type FirstSeat, layGround, termOf } from '@nexus/governance/establish'
import { readSeats, type SeatView } from '@nexus/governance/seats'
import { parseSeatsFile, requireDistinctHolders, requireTerm, type SeatsFile } from '../../network/seats.ts'
import { reviewSafe } from '../../network/take-over.ts'
import { isPractice } from '../addresses.ts'
import { badNetwork } from '../network-file.ts'
import { type Item, planDecision, type Step, wait, warning } from '../step.ts'
import type { World } from '../world.ts'
import { checkPayers, listUnbonded, readWantedCommittee } from './committee.ts'
import { planEverydayCalls } from './everyday-calls.ts'
import { hasGivenPowers, planHandOverCalls } from './hand-over.ts'
import { listOfficerWaits } from './officers.ts'
import { describeSuccession } from './succession.ts'

export const planSeats: Step = async world => {
  const { file, fileName, manifest, now } = world
  if (!file.seats && manifest.governance)
    throw badNetwork(fileName, 'the powers were handed over, which cannot be undone: list the "seats"')
  if (!file.seats && (file.nvm || file.systems?.includes('nvm')))
    return [wait('the NVM comes once you list its "seats" (docs/how-to/systems.md)')]
  if (!file.seats && (file.operators.length === 0 || isPractice(file))) return []
  if (!file.seats)
    return [
      warning(
        `${file.organisation} holds every power, and rules on disputes about its own evidence, until you add "seats"`,
      ),
    ]
  const { arbiterIssuers, rules } = file
  const seats = parseSeatsFile(
    { version: 1, disputeBond: rules.disputeBond, seats: file.seats, arbiterIssuers, ...file.nvm },
    fileName,
  )
  requireDistinctHolders(seats)
  for (const [name, { address }] of Object.entries(file.safes ?? {}))
    if (address && address === seats.safe)
      throw badNetwork(
        fileName,
        `safes.${name} is also nvm.safe, whose owners follow from "seats". First apply without "seats", then remove safes.${name}`,
      )
  if (manifest.governance) return [...(await planSuccessors(world, seats)), ...(await planEverydayCalls(world))]
  const { isInstalled, notes } = await reviewSafe(world, seats)
  for (const [seat, endsAt] of seats.termEndsAt.entries()) requireTerm(seat, endsAt, now)
  const waits = hasGivenPowers(world) ? [] : await listOfficerWaits(world)
  // An existing Safe gets its classes and conditions once, for the contracts of that moment.
  if (world.growth && isInstalled)
    throw badNetwork(
      fileName,
      'the hand-over has begun: apply without the added systems to finish it, and then add them',
    )
  if (world.growth && seats.safe) waits.push(wait('the hand-over waits until the added systems have their roles'))
  const newest = world.generations?.at(-1) ?? world
  const wanted = await readWantedCommittee(newest)
  if (
    world.successor ||
    newest.awaitedCards?.length ||
    (!wanted && !world.hasNode && file.operators.length > 0) ||
    (await checkPayers(newest, wanted)).refusals.length > 0 ||
    (await listUnbonded(newest, wanted)).some(({ isOurs, isSlashed }) => !isOurs || isSlashed)
  )
    return [
      wait('the hand-over to the seats follows the announcement of the committee'),
      ...waits,
      ...notes.map(warning),
    ]
  const holders = file.seats.map(({ name, owner, p256, slhDsa }) => `${name} (${owner ?? p256 ?? slhDsa})`)
  const text = `hand every power to ${holders.join(', ')}`
  // One apply can end the waits and go on to the hand-over, so the plan describes it in either case.
  return [
    ...waits,
    waits.length > 0
      ? wait(`as soon as that is done, apply goes on to ${text}`)
      : planHandOverCalls(world, seats, text, isInstalled),
    { kind: 'permanent', text: 'the hand-over: afterwards, the seats decide on every change' },
    ...notes.map(warning),
    ...(await describeSuccession(world, seats)),
  ]
}

const holds = ({ owner, p256, slhDsa }: FirstSeat, seat: SeatView): boolean =>
  owner ? owner === seat.owner : seat.key.kind === 'verifier' && seat.key.key === (p256 ?? slhDsa)?.toLowerCase()

async function planSuccessors(world: World, wanted: SeatsFile): Promise<Item[]> {
  const present = await readSeats(world)
  const changes = wanted.seats.flatMap((holder, seatId) => {
    const seat = present.find(one => one.seatId === seatId)
    const endsAt = termOf(wanted.termEndsAt, seatId)
    const isRenewal = seat !== undefined && holds(holder, seat)
    if (isRenewal && seat.termEndsAt === endsAt) return []
    const other = present.find(one => one !== seat && holds(holder, one))
    if (other)
      throw badNetwork(world.fileName, `seats.${seatId} holds seat ${other.seatId}: keep the seats in their order`)
    requireTerm(seatId, endsAt, world.now)
    const label = isRenewal ? `change the term of seat ${seatId}` : `give seat ${seatId} to ${wanted.names[seatId]}`
    return [{ seatId, holder, endsAt, label, isRenewal, isVacant: !seat }]
  })
  if (changes.length === 0) return planDecision(world, 'seats')
  const nvm = { address: governanceOf(world.manifest).nvm, abi: nexusValidationModuleAbi }
  return planDecision(world, 'seats', {
    text: changes.map(({ label }) => label).join(', and '),
    subject: JSON.stringify(changes),
    gas: 0n,
    async createCalls(admin) {
      // This deploys the owner of a seat whose holder has a key instead of an account.
      const { holders } = await layGround(createWiring(admin), wanted.seats)
      return changes.map(({ seatId, endsAt, label, isRenewal, isVacant }) => {
        if (isRenewal) return { ...nvm, label, functionName: 'renewSeat', args: [seatId, endsAt] }
        const { signer, owner } = holders[seatId] ?? {}
        return {
          ...nvm,
          label,
          functionName: isVacant ? 'grantSeat' : 'replaceSeat',
          args: [seatId, signer, owner, endsAt],
        }
      })
    },
  })
}
