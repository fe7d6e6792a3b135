/** Rulings on complaints that a respondent's bond does not cover. The commons would pay the rest, so the seats watch them. */
import { type Duty, type DutyContext, type DutyKind, toDuty } from '@nexus/actions/duty'
import { unlessRefused } from '@nexus/actions/unless-refused'
import { amountValue } from '@nexus/kit/message'
import type { ChainReader } from '@nexus/runtime/chain/reader'
import { readEvents } from '@nexus/runtime/events/read'
import { readGrievanceToken, viewBond, viewReserved } from '../grievance/accounts.ts'
import { advanceCase } from '../grievance/actions/advance.ts'
import { appealCase } from '../grievance/actions/parties.ts'
import { caseStanding } from '../grievance/case.ts'
import { grievanceContracts } from '../grievance/contracts.ts'
import { nextStep } from '../grievance/next.ts'
import { say } from '../nvm/messages.ts'
import { pickEvents } from '../nvm/pick-events.ts'

async function explain(chain: ChainReader, { action }: Duty): Promise<string[]> {
  const standing = await caseStanding(chain, BigInt(`${action.input['caseId']}`))
  return [`The first ruling: ${standing.ruling}.`, (await nextStep(chain, standing)).text, `Note: ${standing.next}.`]
}

const appeal: DutyKind = { name: 'nvm.appeal', role: 'seat', action: appealCase, explain }
const follow: DutyKind = { name: 'nvm.followAppeal', role: 'seat', action: advanceCase, hasOwnForm: true, explain }
export const rulingKinds = [appeal, follow]

async function readCostlyRuling(chain: ChainReader, caseId: bigint) {
  const standing = await caseStanding(chain, caseId)
  const { state, ruling, respondent, claimedAssets } = standing
  if (state === 'closed' || !ruling?.includes('% of the claim')) return undefined
  const [{ bondAssets }, reserved] = await Promise.all([
    viewBond(chain, respondent),
    unlessRefused(() => viewReserved(chain, respondent)),
  ])
  // Other cases can use the same bond up first.
  const isCovered = bondAssets >= ('value' in reserved ? reserved.value.reservedAssets : claimedAssets)
  return isCovered ? undefined : { ...standing, bondAssets }
}

export async function findRulingDuties({ chain, readItem }: DutyContext): Promise<Duty[]> {
  if (!chain.manifest.grievance) return []
  const { address, abi } = grievanceContracts(chain).rail
  const events = await readEvents(chain.client, {
    address,
    abi: pickEvents(abi, ['PanelRuled', 'CaseClosed']),
    fromBlock: BigInt(chain.manifest.deployedAtBlock),
    strict: true,
  })
  const lastSteps = new Map(events.map(({ eventName, args }) => [args.caseId, eventName]))
  const ruled = [...lastSteps].filter(([, step]) => step === 'PanelRuled')
  const read = await Promise.all(ruled.map(([id]) => readItem(`complaint ${id}`, () => readCostlyRuling(chain, id))))
  const rulings = read.filter(one => one !== undefined)
  if (rulings.length === 0) return []
  const { token } = await readGrievanceToken(chain)
  const count = rulings.filter(({ state }) => state === 'appealable').length
  const silent = say('appealSilent')
  return rulings.map(({ caseId, state, deadline, claimedAssets, bondAssets }) => {
    const id = `${caseId}`
    const facts = { deadline, page: `#/complaint/${id}`, input: { caseId: id } }
    if (state !== 'appealable')
      return toDuty(follow, `${id}-${state}`, {
        ...facts,
        task: say('onAppealTask', { id }),
        ifSilent: say('onAppealSilent'),
      })
    return toDuty(appeal, id, {
      ...facts,
      task: say('appealTask', {
        id,
        claimed: amountValue(claimedAssets, token),
        bonded: amountValue(bondAssets, token),
      }),
      ifSilent: count > 1 ? say('appealPattern', { silent, count }) : silent,
    })
  })
}
