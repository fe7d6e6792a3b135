import { knownFields, MAX_LEVEL } from '@nexus/governance/credentials'
import { Command } from 'commander'
import { withReason, withRole } from '../shared/act-by-role.ts'
import { sending, withExample } from '../shared/example.ts'
import { withLook } from '../shared/look.ts'
import { issue } from './issue.ts'
import { setIssuer } from './issuer.ts'
import { revoke } from './revoke.ts'
import { show } from './show.ts'

const ADDRESS = '0x70997970C51812dc3A010C7d01b50e0d17dc79C8'
const FIELDS = `${[...knownFields.keys()].join(', ')}, or a field that a rail asks for`

export function command(): Command {
  const credential = new Command('credential').description(
    'Issue and revoke the credentials that arbiters and others need, and appoint their issuers',
  )
  withExample(withLook(credential.command('show')), `credential show ${ADDRESS}`)
    .description('List the issuers and all credentials, or the credentials of one account')
    .argument('[holder]', 'Account whose credentials to list')
    .action(show)
  withExample(
    withReason(withRole(credential.command('issue'))),
    `credential issue ${ADDRESS} --until 2029-03-01 --reason "Ten years as a mediator" ${sending}`,
  )
    .description(
      'Issue a credential to each account that has no valid one. Only an issuer of the field can; an account with the role COMPETENCE appoints itself first. With --as-calls, the six institutions issue it.',
    )
    .argument('<holder...>', 'Accounts that get the credential')
    .option('--field <name>', FIELDS, 'arbitration')
    .option('--level <n>', `1 to ${MAX_LEVEL} (default: for arbitration the lowest that panels draw, otherwise 1)`)
    .requiredOption('--until <time>', 'When it expires, in UTC, such as 2029-03-01')
    .action(issue)
  withExample(withReason(withRole(credential.command('revoke'))), `credential revoke 3 --reason "Retired" ${sending}`)
    .description('Revoke a credential from now on. Its issuer and its holder can, and so can the role COMPETENCE.')
    .argument('<id>', 'Number of the credential, as `nexus credential show` prints it')
    .action(revoke)

  const issuer = credential.command('issuer').description('Say who may issue credentials')
  for (const [name, allowed, description] of [
    ['add', true, 'Let an account issue credentials. Needs the role COMPETENCE.'],
    ['remove', false, 'Stop an account from issuing credentials. Those it issued stay. Needs the role COMPETENCE.'],
  ] as const)
    withExample(withRole(issuer.command(name)), `credential issuer ${name} ${ADDRESS} --field arbitration ${sending}`)
      .description(description)
      .argument('<address>', 'Account of the issuer')
      .option('--field <names...>', `One or more of: ${FIELDS}`, ['arbitration'])
      .action(setIssuer(allowed))
  return credential
}
