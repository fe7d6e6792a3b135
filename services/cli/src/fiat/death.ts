/** Deaths and heirs, as options of `nexus fiat import`. */
import { inputError } from '@nexus/kit/errors'
import { readTemplate } from '@nexus/payments/formats/template'
import {
  describeEarlyDeath,
  findDeath,
  nameHeir,
  recordDeath,
  requireInsured,
  requireValidHeir,
  undoDeath,
} from '@nexus/payments/people/payees/deaths'
import { readTypedPhone } from '@nexus/payments/people/payees/typed-phone'
import { scopedId } from '@nexus/payments/people/register/identity'
import { attempt } from '@nexus/payments/store/ledger'
import { lines, nameOf, now } from '../pay/shared.ts'
import type { Input } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import type { importOptions } from './fields.ts'
import { vaultOf, withRegister } from './shared.ts'

type Options = Input<typeof importOptions>

export const APPROVE_NEXT = 'Next, by the approver: nexus fiat approve --payees --initiator ADDRESS'

export const needsLedger = () =>
  inputError(
    'usage',
    "deaths and heirs are kept in the programme's ledger: import the people with --ledger FOLDER, and name it here too",
  )

function readHeir({ heir: name, phone, template, consent }: Options) {
  if (name === undefined && phone === undefined) return undefined
  if (!name?.trim() || !phone || !template || !consent?.trim())
    throw inputError('usage', 'an heir needs --heir NAME, --phone, --template and --consent')
  return { heir: { name: name.trim(), to: readTypedPhone(readTemplate(template), phone) }, consent: consent.trim() }
}

export async function changePerson(options: Options): Promise<void> {
  const { id, died: diedOn, alive = false, dryRun = false } = options
  const named = readHeir(options)
  if (id === undefined || alive === Boolean(diedOn ?? named))
    throw inputError('usage', 'give a file; or --id with --died, --heir or both; or --id with --alive')
  const vault = vaultOf(options)
  const person = vault.spelling(scopedId(options.cooperative, id))
  requireInsured(vault, person)
  const act = { person, by: nameOf(options.by), at: now() }
  const death = await withRegister(options, vault, async store => {
    if (!store) throw needsLedger()
    const recorded = attempt(store, dryRun, () => {
      if (diedOn !== undefined) recordDeath(store, vault, { ...act, diedOn })
      if (named) requireValidHeir(store, vault, person, named.heir)
      return findDeath(store, vault, person)
    })
    const doubt = !alive && describeEarlyDeath(store, person, recorded)
    if (doubt) console.error(`warning: ${doubt}`)
    if (!dryRun && named) await nameHeir(store, vault, { ...act, ...named })
    if (!dryRun && alive) await undoDeath(store, vault, act)
    return alive ? undefined : recorded
  })
  emit(options.json === true, { diedOn: death?.diedOn ?? null, heirs: named ? 1 : 0, dryRun }, () =>
    lines(
      death ? `Died on ${death.diedOn}: the money stays owed, and goes to an approved heir` : 'Not deceased',
      dryRun ? 'Nothing was written' : (alive || named !== undefined) && APPROVE_NEXT,
    ),
  )
}
