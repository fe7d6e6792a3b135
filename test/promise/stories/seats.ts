import { DAY } from '@nexus/kit/time'
import { concat } from 'viem'
import { proposeDecision } from '../../../services/lib/src/index.ts'
import { passDecision } from '../../../services/lib/src/testing.ts'
import { hash, usd } from '../abis.ts'
import type { Stage } from '../stage.ts'

const YES = 0
/** The numbers of the parties `seat` and `lastSeat`. */
const [SEAT, LOST] = [1, 5]

/** The seats pass a payment with signed ballots. Then four of them replace a seat whose key is lost. */
export async function seats(stage: Stage) {
  const { manifest, keeper, nvm, seats, token } = stage
  const lost = stage.at('LostSeats', await nvm.read('lostSeats'))
  const guard = stage.at('NexusGuard', manifest.governance.nvmGuard)
  const grantee = stage.cast('grantee', { is: ['project'] })
  const heir = stage.cast('heir')
  await token.write(keeper, 'mint', manifest.governance.safe, usd(1000))
  const owners = await stage.deploy('SeatOwnerFactory')
  await stage.begin()

  await owners.may(stage.stranger, 'deploy', concat([heir, hash('key')]))
  const payment = token.call('transfer', grantee, usd(250))
  const signed = (contract, signer, ...call) => contract.sign([signer], signer, ...call)
  await guard.may(seats[SEAT], 'announce', payment.to, 0, payment.data, 0)
  await guard.may(
    seats[SEAT],
    'announceFor',
    ...(await signed(guard, seats[SEAT], 'announceFor', seats[SEAT], payment.to, 0, payment.data, 0, '0x')),
  )
  const { decisionId } = await proposeDecision(stage.client, {
    manifest,
    calls: [payment],
    rationale: 'A grant',
    nonce: 1n,
    account: seats[0],
  })
  const ballot = seatId => ({
    seatId,
    choice: YES,
    rationaleHash: hash('yes'),
    deadline: stage.now() + 30 * DAY,
    signature: '0x',
  })
  await nvm.write(keeper, 'relay', ...(await signed(nvm, seats[SEAT], 'relay', decisionId, [ballot(SEAT)])))
  await nvm.may(seats[SEAT], 'withdrawBallots', decisionId, SEAT, '0x')
  await nvm.write(keeper, 'relayDated', ...(await signed(nvm, seats[2], 'relayDated', decisionId, [ballot(2)])))
  await passDecision(stage.client, { manifest, decisionId })

  await lost.may(seats[LOST], 'nameStandIn', LOST, heir, '0x')
  const successor = { seatId: LOST, signer: heir, owner: heir, termEndsAt: stage.now() + 700 * DAY }
  const signatures = [0, 2, 3, 4].map(seatId => ({ seatId, signature: '0x' }))
  const signers = signatures.map(({ seatId }) => seats[seatId])
  await lost.write(keeper, 'announce', ...(await lost.sign(signers, keeper, 'announce', successor, signatures)))
  await lost.may(seats[LOST], 'stop', LOST)
  await lost.may(seats[LOST], 'stopFor', ...(await signed(lost, seats[LOST], 'stopFor', LOST, '0x')))
  await stage.wait(61)
  await lost.write(keeper, 'complete', successor)
  return ['stranger', 'seat', 'lastSeat']
}
