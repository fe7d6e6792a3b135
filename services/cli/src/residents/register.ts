import { existsSync } from 'node:fs'
import { createWiring } from '@nexus/actions/send-calls'
import { requireFunding } from '@nexus/funding/chain/network'
import { openRegister, placeRegister } from '@nexus/funding/residents/open'
import { readRegister, registerCall } from '@nexus/funding/residents/register'
import { inputError } from '@nexus/kit/errors'
import { printable } from '@nexus/kit/printable'
import { getResidentRegister } from '@nexus/lib/actions/get-resident-register'
import { prepareLoadResidents } from '@nexus/lib/actions/load-residents'
import { isDeployed } from '@nexus/runtime/chain/create2'
import { draftNotes } from '@nexus/runtime/files/own-names'
import { type Address, zeroAddress } from 'viem'
import { EXAMPLE_ACCOUNT } from '../round/fields.ts'
import { asPayee, optional, required } from '../shared/fields.ts'
import { withChainErrors } from '../shared/network.ts'
import { listed, rows } from '../shared/output.ts'
import { query } from '../shared/query.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import { creditsText } from './credits.ts'
import {
  EXAMPLE_REGISTER,
  listArgument,
  listOptions,
  parseCount,
  readEarlierPersons,
  readList,
  readSecret,
  registerArgument,
  rememberPersons,
  secretOption,
} from './files.ts'

const MAX_NAMED = 50

export const open = transaction({
  description:
    'Open a register of residents, with you as its clerk, and write its secret. Anyone can do this. It is safe to repeat.',
  example: `--treasury ${EXAMPLE_ACCOUNT} --council 0x3c44cdddb6a900fa2b585dd299e03d12fa4293bc`,
  options: {
    treasury: asPayee(required('address', 'Account that gets unused credits back. It cannot be changed', parseAddress)),
    council: required(
      'address',
      "Account that can replace the clerk, such as the council's Safe. It cannot be changed",
      parseAddress,
    ),
    ...secretOption,
  },
  needsKey: true,
  async plan({ treasury, council, secret: file }, deps) {
    if (treasury === zeroAddress) throw inputError('usage', '--treasury must not be the zero address')
    requireFunding(deps.network.manifest)
    const clerk = deps.account.address
    const effects = { clerk, council, treasury }
    const done = (register: Address) => ({ json: { register }, text: `register: ${register}` })
    const note = (id: Address) =>
      draftNotes(deps.network.manifest, [
        { kind: 'register', id, owner: `whose council is ${council}`, file, definedBy: [] },
      ])
    let opened: Address | undefined
    const known = existsSync(file) && placeRegister(deps.network, effects, await readSecret(file)).address
    if (known && (await withChainErrors(() => isDeployed(createWiring(deps), known))))
      return { calls: [], effects, notes: note(known), ...done(known) }
    return {
      calls: [],
      effects,
      text: rows('Open a register of residents', [
        ['clerk', clerk],
        ['council', `${council}, which can replace the clerk`],
        ['treasury', `${treasury}, which gets unused credits`],
        ['secret', `${file}. Back it up, and show it to nobody: it gives every code`],
      ]),
      json: { register: null },
      async execute() {
        opened = await openRegister(deps, effects, file)
        return done(opened)
      },
      notes: () => (opened ? note(opened) : []),
    }
  },
})

function named(persons: readonly string[]): string {
  if (persons.length === 0) return '0'
  return `${persons.length}: ${persons.length > MAX_NAMED ? '--json names them' : printable(persons.join(', '))}`
}

export const load = transaction({
  description:
    'Make the register equal to a list. It sends only the differences, and whoever is not listed stops counting. Only the clerk can.',
  example: `${EXAMPLE_REGISTER} residents.xlsx`,
  args: { register: registerArgument, list: listArgument },
  options: {
    ...listOptions,
    maxLeavers: optional(
      'n',
      'Allow so many to leave (default: a tenth of the residents, and at least 10)',
      parseCount,
    ),
  },
  async plan(input, { network: { client, manifest }, account }) {
    const { register, maxLeavers } = input
    const { residents, personColumn } = await readList(input)
    const persons = residents.map(({ person }) => person)
    const earlierPersons = await readEarlierPersons(input.secret)
    const secret = await readSecret(input.secret)
    const wish = { manifest, account, register, secret, persons, earlierPersons, maxLeavers }
    const { calls, ...changes } = await prepareLoadResidents(client, wish)
    return {
      calls,
      effects: { register, ...changes },
      text: rows(calls.length > 0 ? 'Update the register' : 'The register equals the list', [
        ['residents', `${persons.length}, by the column "${printable(personColumn)}"`],
        ['new', named(changes.added)],
        ['left', named(changes.left.map(({ id, person }) => `${person ?? 'unknown'} (letter ${id})`))],
        ['back', named(changes.returned)],
        ['transactions', `${calls.length}`],
        ...listed('warning', changes.warnings),
      ]),
      before: () => rememberPersons(input.secret, [...earlierPersons, ...persons]),
    }
  },
})

export const setClerk = transaction({
  description: 'Name another clerk, who also needs the secret. Only the clerk and the council can.',
  example: `${EXAMPLE_REGISTER} ${EXAMPLE_ACCOUNT}`,
  args: { register: registerArgument, clerk: required('clerk', 'Account of the new clerk', parseAddress) },
  plan: async ({ register, clerk }, { network }) => ({
    calls: [registerCall(register, 'setClerk', [clerk])],
    effects: { register, clerk },
    text: rows('Replace the clerk', [
      ['until now', (await readRegister(network, register)).clerk],
      ['from now on', `${clerk} adds and removes residents, and replaces their letters`],
    ]),
  }),
})

export const show = query({
  description: 'Show the public counts of a register, and the credits of its rounds',
  example: EXAMPLE_REGISTER,
  args: { register: registerArgument },
  read: ({ register }, { client, manifest }) => getResidentRegister(client, { manifest, register }),
  text: ({ address, clerk, council, treasury, counts, credits }) =>
    [
      rows(`Register ${address}`, [
        ['residents', `${counts.residents}: ${counts.enrolled} enrolled, ${counts.left} left`],
        ['letters', `${counts.lettersUsed} used, ${counts.lettersReplaced} replaced`],
        ['clerk', clerk],
        ['council', council],
        ['treasury', treasury],
      ]),
      ...credits.map(creditsText),
    ].join('\n\n'),
})
