/** Joins the duties of the staking package with the decisions on committees, which need the NVM. */
import { type Duty, type DutyArea, type DutyContext, toDuty } from '@nexus/actions/duty'
import { amountValue } from '@nexus/kit/message'
import { publishCard } from '@nexus/staking/committee/cards'
import { fundBudget } from '@nexus/staking/fees/actions'
import { feeDutyKinds, findBudgetDuties, findFeeDuties } from '@nexus/staking/fees/fee-duties'
import { bondDutyKinds, findFreeBonds, findLossDuties, findNoticeDuties } from '@nexus/staking/operator-bonds/duties'
import { type BondLedger, readBondLedger } from '@nexus/staking/operator-bonds/ledger'
import { say } from '@nexus/staking/operator-bonds/messages'
import { divideBonds } from '@nexus/staking/operator-bonds/slashing-actions'
import { listSlashings } from '@nexus/staking/operator-bonds/slashings'
import { readBondTerms } from '@nexus/staking/operator-bonds/terms'
import { topUp } from '@nexus/staking/operator-bonds/top-up'
import { accuseDutyKind } from '@nexus/staking/proofs/accuse'
import { listUnpunished } from '@nexus/staking/proofs/proofs'
import { getAddress } from 'viem'
import { nameReading } from '../disputes/duties/reading.ts'
import {
  committeeDutyKinds,
  findAnnounceDuties,
  findBondDuties,
  findEndingCommittee,
  findReplacementDuties,
  findSuccessionDuties,
  holdsSeat,
} from './duties.ts'
import { listProposedCommittees } from './proposed.ts'

const join = async (parts: readonly (Promise<Duty[] | undefined> | Duty[] | undefined)[]): Promise<Duty[]> =>
  (await Promise.all(parts)).flatMap(duties => duties ?? [])

async function findCommitteeDuties(context: DutyContext, ledger: BondLedger): Promise<Duty[]> {
  const { chain, now, readItem } = context
  const [all, ending] = await Promise.all([
    readItem('the proposed committees', () => listProposedCommittees(chain, ledger, now)),
    readItem('the committee in force', () => findEndingCommittee(context, ledger)),
  ])
  const proposed = all?.filter(({ isTooLate }) => !isTooLate) ?? []
  const awaited = proposed.map(({ committeeId }) => committeeId)
  const unsucceeded = proposed.length === 0 ? ending : undefined
  return join([
    readItem('the bonds to post', () => findBondDuties(context, ledger, proposed)),
    readItem('the committees to announce', () => findAnnounceDuties(context, proposed)),
    readItem('the bonds that are free', () => findFreeBonds(context, ledger, awaited)),
    unsucceeded && readItem('the next committee', () => findSuccessionDuties(context, unsucceeded)),
    proposed.length === 0 && !ending
      ? readItem('the idle operators', () => findReplacementDuties(context, ledger))
      : undefined,
    unsucceeded?.isClosed === false
      ? readItem('the notice of the committee', async () =>
          findNoticeDuties(context, ledger, unsucceeded, await readBondTerms(chain)),
        )
      : undefined,
  ])
}

/** A declared fault takes no bond by itself. The seats and the other members see to it, if no keeper does. */
async function findAccusationDuties(context: DutyContext, ledger: BondLedger): Promise<Duty[]> {
  const { chain, account, now } = context
  const lies = await listUnpunished(chain, ledger, now)
  const isSeat = lies.length > 0 && (await holdsSeat(context))
  const isMember = (version: number) => ledger.bonds.some(bond => bond.version === version && bond.operator === account)
  const own = lies.filter(({ version, signers }) => isSeat || (isMember(version) && !signers.includes(account)))
  if (own.length === 0) return []
  const { asset, bondAssets } = await readBondTerms(chain)
  return join(
    own.map(({ aepId, freeAt }) =>
      nameReading(context, aepId, [
        toDuty({ ...accuseDutyKind, role: isSeat ? 'seat' : 'operator' }, aepId, {
          task: say('accuseTask', { reading: aepId }),
          headline: say('accuseHead', { pack: aepId }),
          ifSilent: say('accuseSilent'),
          consequence: say('ifUnaccused', { amount: amountValue(bondAssets, asset) }),
          deadline: freeAt,
          page: `#/evidence/${aepId}`,
          input: { reading: aepId, proof: '' },
        }),
      ]),
    ),
  )
}

async function findDuties(given: DutyContext): Promise<Duty[]> {
  const context = { ...given, account: getAddress(given.account) }
  const { chain, readItem } = context
  const ledger = await readBondLedger(chain)
  return join([
    findCommitteeDuties(context, ledger),
    readItem('the declared faults', () => findAccusationDuties(context, ledger)),
    readItem('the losses by false evidence', async () =>
      findLossDuties(context, ledger, await listSlashings(chain, ledger)),
    ),
    readItem('the fees', () => findFeeDuties(context, ledger)),
    readItem('the budgets for fees', () => findBudgetDuties(context)),
  ])
}

const kinds = [
  ...Object.values(committeeDutyKinds),
  ...Object.values(bondDutyKinds),
  ...Object.values(feeDutyKinds),
  accuseDutyKind,
]

export const stakingArea: DutyArea = {
  title: say('area'),
  kinds,
  actions: [...new Set([...kinds.map(({ action }) => action), publishCard, topUp, divideBonds, fundBudget])],
  findDuties,
}
