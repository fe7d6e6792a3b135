import { isFrozen } from '@nexus/chain/contracts'
import { contractDoors, type Key, keys, listFunctions } from '@nexus/governance/powers/keys'
import type { Powers } from '@nexus/governance/powers/powers'
import { type Role, roles } from '@nexus/governance/powers/roles'
import type { Address } from 'viem'

const ADMIN = {
  id: 0n,
  name: 'ADMIN',
  may: 'say who holds a role and which functions ask for it',
  mayNever: 'be a key: what holds it is a contract through which several decide',
}

/** Pools of one kind have the same functions. */
const once = (lines: readonly string[]) => [...new Set(lines)]

const functionsCell = (key: Pick<Key, 'functions'>) =>
  Object.entries(key.functions ?? {})
    .map(([contract, names]) => `\`${contract}\`: ${names.replaceAll(' ', ', ')}`)
    .join('; ') || '–'

/** `setAuthority` and the AccessManager's own functions are the ADMIN's. */
const isOfAdmin = (title: string) => /^AccessManager\.|\.setAuthority$/.test(title)

/**
 * The powers that a chain showed, as a page.
 * @param nameOf what an address is called; addresses differ from chain to chain, names do not
 * @param conditions of the constitution, in words
 */
export function powersPage(
  { functions, holders }: Powers,
  nameOf: (address: Address) => string,
  conditions: readonly { reads: string }[],
): string {
  const present = new Set(functions.map(({ contract }) => contract))
  const isUnused = (role: Role) => Object.keys(role.functions).every(name => isFrozen(name) && !present.has(name))
  const all = [ADMIN, ...(roles as readonly Role[]).filter(role => !isUnused(role))]
  const rows = all.map(({ id, name, may, mayNever }) => {
    const who = (holders.get(id) ?? []).map(nameOf).sort().join(', ') || 'nobody'
    const opens = functions.filter(({ gate }) => 'role' in gate && gate.role === id)
    const names = opens.map(({ contract, function: title }) => `\`${contract}.${title.replace(/\(.*$/, '')}\``)
    return `| **${name}** | ${who} | ${may} | ${mayNever} | ${once(names).join(', ') || '–'} |`
  })
  const named = new Set([...Object.values<Key>(keys), ...contractDoors].flatMap(listFunctions))
  const others = functions.flatMap(({ contract, function: signature, gate }) => {
    const title = `${contract}.${signature.replace(/\(.*$/, '')}`
    return 'only' in gate && !named.has(title) && !isOfAdmin(title) ? [`| ${gate.only} | \`${title}\` |`] : []
  })
  return [
    '# Powers',
    '',
    "This page lists every account that can do what a stranger cannot. `nexus doctor --keys` prints a network's own accounts, from the same table.",
    '',
    '`npm run powers` writes the page from [keys.ts](../../services/governance/src/powers/keys.ts), from [roles.ts](../../services/governance/src/powers/roles.ts), and from a chain',
    'on which the powers were handed over and a stranger called every function. A test fails if a function looks at its caller or checks a signature, and neither file says who may call it.',
    'The [frozen contracts](../released/README.md#residual-risks) have further offices.',
    '',
    '## Keys',
    'Accounts that anybody can make count as the same key. [The threat model](../explanation/threat-model.md) says what several keys can do together.',
    '',
    '| Key | Who has it | The worst that it can do alone | Functions |',
    '|---|---|---|---|',
    ...Object.values<Key>(keys).map(key => `| **${key.name}** | ${key.term} | ${key.worst} | ${functionsCell(key)} |`),
    '',
    '## Roles of the AccessManager',
    '| Role | Held by | May | May never | Functions |',
    '|---|---|---|---|---|',
    ...rows,
    '',
    '## Doors of the contracts themselves',
    '| Lets in only | Functions |',
    '|---|---|',
    "| the role ADMIN | the `AccessManager`'s own functions and, through it, each `setAuthority` |",
    ...contractDoors.map(door => `| ${door.name} | ${functionsCell(door)} |`),
    ...once(others).sort(),
    '',
    '## What no decision may break',
    'Conditions of the constitution. One that held before a decision and does not after it makes the whole decision revert; emergencies skip them.',
    '',
    ...conditions.map(({ reads }) => `- ${reads}`),
    '',
    'Everything else is open to everyone. The Safe acts by decisions of six seats: [governance](../explanation/governance.md).',
    '',
  ].join('\n')
}
