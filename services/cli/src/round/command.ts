import { Command } from 'commander'
import { withWrite } from '../shared/act.ts'
import { withReason, withRole } from '../shared/act-by-role.ts'
import { sending, withExample } from '../shared/example.ts'
import { withLook } from '../shared/look.ts'
import { withNetwork } from '../shared/network.ts'
import { withSigner } from '../shared/signer.ts'
import { attest, revoke } from './attest.ts'
import { deployGate } from './gate.ts'
import { give, relay, sign, withdraw } from './give.ts'
import { list, person, show } from './look.ts'
import { collect, forfeit } from './payout.ts'
import { push } from './push.ts'
import {
  apply,
  asRecipient,
  cancel,
  collectOwed,
  endHold,
  fund,
  hold,
  onProject,
  open,
  proposeRecipient,
  refund,
  refundPool,
  register,
  review,
  sendLeftover,
  simply,
  strike,
} from './steps.ts'

const ROUND = 'Address of the round, from `nexus round list`'
const GATE = 'Address of the identity check, from `nexus round gate`'
const PROJECT = 'Number of the project in the round, starting at 0'
const GIFTS =
  'Donations as PROJECT=AMOUNT, such as 0="12.50 nxUSD", or 0=12500000 in base units. Each replaces your earlier donation to that project'
const TOKEN = 'Token of the round, by symbol or number (default: the main token of the round)'

/** The reviewer is an account, such as that of a local DAO, which the terms fix when a round opens. */
const BY_REVIEWER = 'Only the reviewer can, the account named in the terms of the round.'

const exampleRound = '0x8464135c8f25da09e49bc8782676a84730c318bc'
const exampleAccount = '0x70997970c51812dc3a010c7d01b50e0d17dc79c8'
const exampleHash = '0x4a1c8f0b2d7e63955ce0a8b17f42d9e6c3b05a7d18f6e2945b0c7d3e8a9f1624'

const withDossier = (command: Command) =>
  command
    .option('--dossier <file>', 'Application document of the project (UTF-8); its keccak256 hash goes on chain')
    .option('--dossier-hash <hash>', 'Hash of the application document, instead of the file')

const withGifts = (command: Command) =>
  command
    .argument('<round>', ROUND)
    .argument('<gifts...>', GIFTS)
    .option('--token <token>', 'Token of amounts without a symbol, by symbol or number (default: the main token)')
    .option('--attestation <uid>', 'ID of the attestation that you are one person; needed once per round')

export function command(): Command {
  const round = new Command('round').description(
    'Run a quadratic funding round: open it, apply, donate, match and pay out',
  )
  withExample(
    withLook(round.command('list')).description('List all rounds and the phase each is in').action(list),
    'round list',
  )
  withExample(
    withLook(round.command('show'))
      .description(
        'Show a round: its phase, terms and projects, and the match each project would get now. Exit status 3 if the contract has other totals than its events add up to.',
      )
      .argument('<round>', ROUND)
      .action(show),
    `round show ${exampleRound}`,
  )
  withExample(
    withLook(round.command('person'))
      .description(
        'Show whether an account is registered in a round, what it donates, and the nonce of its next ballot',
      )
      .argument('<round>', ROUND)
      .argument('<account>', 'Address of the account')
      .action(person),
    `round person ${exampleRound} ${exampleAccount}`,
  )

  addOpening(round)
  addProjects(round)
  addRecipients(round)
  addGiving(round)
  addMatching(round)
  addPayouts(round)
  addPowers(round)
  return round
}

function addOpening(round: Command): void {
  withExample(
    withWrite(round.command('gate'))
      .description(
        'Deploy the identity check for a round, which decides who counts as a person. Anyone can; the contract has no privileges.',
      )
      .requiredOption('--attester <address>', 'Account whose attestations are accepted')
      .requiredOption('--threshold <score>', 'Lowest score that a person needs in their attestation')
      .option('--schema <hash>', "Schema of the attestations (default: the ID of 'bytes32 identity,uint256 score')")
      .option('--attestations <address>', 'Ethereum Attestation Service (EAS) contract (default: from the manifest)')
      .option('--save', 'Write it into the manifest, as the gate of rounds whose terms name none')
      .action(deployGate),
    `round gate --attester ${exampleAccount} --threshold 20000 ${sending}`,
  )
  withExample(
    withWrite(round.command('attest'))
      .description(
        'Attest that residents are persons: one by account and number in your register, or a table of them. Prints the attestation that each needs for donating. Only the attester of the identity check can. Running it again skips those who are attested.',
      )
      .argument('<gate>', GATE)
      .argument('[account]', 'Address of the resident')
      .option('--person <id>', 'Number of the resident in your register. On chain it becomes a pseudonym')
      .option(
        '--list <file>',
        'Table of residents instead, as CSV or .xlsx, with columns such as "account" and "person"',
      )
      .option('--account-column <name>', 'Name of the column of accounts, if it is called something else')
      .option('--person-column <name>', 'Name of the column of persons, if it is called something else')
      .option('--score <n>', 'Score in the attestation (default: the lowest that the identity check accepts)')
      .action(attest),
    `round attest ${exampleRound} --list residents.csv ${sending}`,
  )
  withExample(
    withWrite(round.command('revoke'))
      .description(
        'Revoke the attestation of a person, such as one made by mistake. Only the attester of the identity check can.',
      )
      .argument('<gate>', GATE)
      .argument('<attestation>', 'ID of the attestation')
      .action(revoke),
    `round revoke ${exampleRound} ${exampleHash} ${sending}`,
  )
  withExample(
    withRole(round.command('open'))
      .description('Open a round. Needs the role FUNDING_ROUNDS, which the governance Safe holds.')
      .argument('<terms>', 'Terms of the round (JSON), described in docs/rounds.md; they cannot be changed later')
      .action(open),
    'round open terms.json --rpc $RPC_URL --as-calls',
  )
}

function addProjects(round: Command): void {
  withExample(
    withDossier(withWrite(round.command('apply')))
      .description('Apply to a round with a project. The account that applies is the one that will be paid.')
      .argument('<round>', ROUND)
      .requiredOption('--uri <uri>', 'Web address where the application document can be read')
      .action(apply),
    `round apply ${exampleRound} --dossier wells.md --uri https://city.example/wells ${sending}`,
  )
  for (const [name, accepted, what, reason] of [
    ['accept', true, 'Accept the application of a project', 'three villages asked for it'],
    ['reject', false, 'Reject the application of a project', 'a private house'],
  ] as const) {
    withExample(
      withReason(withDossier(withRole(round.command(name))))
        .description(`${what}. ${BY_REVIEWER}`)
        .argument('<round>', ROUND)
        .argument('<applicant>', 'Address of the account that applied')
        .action(review(accepted)),
      `round ${name} ${exampleRound} ${exampleAccount} --dossier wells.md --reason "${reason}" ${sending}`,
    )
  }
  withExample(
    withReason(withRole(round.command('disqualify')))
      .description(
        `Remove a project from a round before the review ends, so that its donations can be refunded. ${BY_REVIEWER}`,
      )
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .action(onProject('disqualify', 'Disqualify a project')),
    `round disqualify ${exampleRound} 2 --reason "the same project twice" ${sending}`,
  )
  withExample(
    withWrite(round.command('leave'))
      .description(
        'Take your own project out of a round before the review ends, so that its donations can be refunded. Only its recipient can.',
      )
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .action(asRecipient('leaveRound', 'Leave the round with a project')),
    `round leave ${exampleRound} 2 ${sending}`,
  )
}

function addRecipients(round: Command): void {
  withExample(
    withReason(withRole(round.command('propose-recipient')))
      .description(
        `Propose another address to be paid for a project that lost its key. It can accept after 30 days; until then only the present recipient can collect. ${BY_REVIEWER}`,
      )
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .argument('<account>', 'Address that is to be paid from then on')
      .action(proposeRecipient),
    `round propose-recipient ${exampleRound} 0 ${exampleAccount} --reason "the phone with the key was stolen" ${sending}`,
  )
  withExample(
    withWrite(round.command('reject-recipient'))
      .description('Reject the proposed new recipient of a project. The present recipient and the reviewer can.')
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .action(asRecipient('endRecipientProposal', 'Reject the proposed recipient')),
    `round reject-recipient ${exampleRound} 0 ${sending}`,
  )
  withExample(
    withWrite(round.command('accept-recipient'))
      .description(
        'Become the recipient of a project, 30 days after the reviewer proposed it. Only the proposed address can.',
      )
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .action(asRecipient('acceptRecipient', 'Become the recipient of a project')),
    `round accept-recipient ${exampleRound} 0 ${sending}`,
  )
}

function addGiving(round: Command): void {
  withExample(
    withWrite(round.command('fund'))
      .description(
        'Pay into the matching pool of a round. Anyone can do this. With the amount 0, add money that was sent to the address of the round by a plain transfer; after the review, send it to the commons.',
      )
      .argument('<round>', ROUND)
      .argument('<amount>', 'Amount in base units, or with its token, such as "12.50 nxUSD"')
      .action(fund),
    `round fund ${exampleRound} "500 nxUSD" ${sending}`,
  )
  withExample(
    withWrite(round.command('register'))
      .description(
        'Register as a person in a round. Optional: your first `nexus round give` does the same. If your attestation was revoked, register with the new one before the review ends, so that your donations stay.',
      )
      .argument('<round>', ROUND)
      .requiredOption('--attestation <uid>', 'ID of the attestation that you are one person')
      .option(
        '--account <address>',
        'Account whose revoked attestation you renew (default: your own). Anyone can do this',
      )
      .action(register),
    `round register ${exampleRound} --attestation ${exampleHash} ${sending}`,
  )
  withExample(
    withGifts(withWrite(round.command('give')))
      .description(
        'Donate to one or more projects, or change what you donate. You pay the difference, or get it back. Your first donation in a round needs --attestation.',
      )
      .action(give),
    `round give ${exampleRound} 0="40 nxUSD" 1="10 nxUSD" --attestation ${exampleHash} ${sending}`,
  )
  withExample(
    withWrite(round.command('withdraw'))
      .description('Take back your donations to some projects, or to all if you name none')
      .argument('<round>', ROUND)
      .argument('[projects...]', PROJECT)
      .action(withdraw),
    `round withdraw ${exampleRound} 1 ${sending}`,
  )
  withExample(
    withGifts(withSigner(withNetwork(round.command('sign-ballot'))))
      .description(
        'Sign donations into a file (a ballot) that someone else can send, and even pay for. Works offline: without --rpc, give --nonce and write amounts in base units.',
      )
      .requiredOption('--out <file>', 'New file to write the ballot to')
      .requiredOption('--deadline <time>', 'When the ballot expires, in UTC, such as 2026-03-20T00:00:00Z')
      .option('--payer <address>', 'Account that pays for the donations (default: you)')
      .option('--nonce <n>', 'Nonce of the ballot, from `nexus round person`; needed without --rpc')
      .option('--json', 'Print the result as one JSON document')
      .action(sign),
    `round sign-ballot ${exampleRound} 0="25 nxUSD" --deadline 2026-03-20T00:00:00Z --out dia.ballot ${sending}`,
  )
  withExample(
    withWrite(round.command('relay'))
      .description(
        'Send a ballot that someone else signed. Anyone can, unless the ballot names a payer: then only that account can.',
      )
      .argument('<ballot>', 'File written by `nexus round sign-ballot`')
      .action(relay),
    `round relay dia.ballot ${sending}`,
  )
  withExample(
    withWrite(round.command('void'))
      .description('Invalidate all ballots that you signed for a round and that are not sent yet')
      .argument('<round>', ROUND)
      .action(simply('voidBallots', 'Invalidate your signed ballots')),
    `round void ${exampleRound} ${sending}`,
  )
  withExample(
    withWrite(round.command('strike'))
      .description(
        'Remove an account whose attestation was revoked. Unless it registers again, its donations can be refunded after half the time of the review. Anyone can do this.',
      )
      .argument('<round>', ROUND)
      .argument('<account>', 'Address of the account')
      .action(strike),
    `round strike ${exampleRound} ${exampleAccount} ${sending}`,
  )
  withExample(
    withWrite(round.command('refund'))
      .description(
        'Refund a donation of a removed account, to a disqualified project, or in a cancelled round. Anyone can do this.',
      )
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .argument('<contributor>', 'Address of the account that donated')
      .option('--token <token>', TOKEN)
      .action(refund),
    `round refund ${exampleRound} 1 ${exampleAccount} ${sending}`,
  )
}

function addMatching(round: Command): void {
  withExample(
    withWrite(round.command('push'))
      .description(
        'Calculate the match of every project on chain, in as many transactions as it takes. Anyone can do this once the review has ended.',
      )
      .argument('<round>', ROUND)
      .option('--batch <n>', 'Projects per transaction, 1 to 1000', '200')
      .action(push),
    `round push ${exampleRound} --batch 50 ${sending}`,
  )
  withExample(
    withWrite(round.command('adopt'))
      .description('Apply the final posted result to a round whose match is calculated off chain. Anyone can do this.')
      .argument('<round>', ROUND)
      .action(simply('adoptResult', 'Apply the final posted result')),
    `round adopt ${exampleRound} ${sending}`,
  )
  withExample(
    withWrite(round.command('lapse'))
      .description(
        'End a round without a match, if no valid result was posted in time. Projects keep their donations. Anyone can do this.',
      )
      .argument('<round>', ROUND)
      .action(simply('lapse', 'End a round without a match')),
    `round lapse ${exampleRound} ${sending}`,
  )
}

function addPayouts(round: Command): void {
  withExample(
    withWrite(round.command('collect'))
      .description(
        'Pay a project its donations and the released part of its match. Anyone can do this; only the recipient can choose another address with --to.',
      )
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .option('--to <address>', 'Pay to this address instead of the recipient')
      .action(collect),
    `round collect ${exampleRound} 0 ${sending}`,
  )
  withExample(
    withReason(withRole(round.command('release')))
      .description(`Release the next milestone payment of a project. ${BY_REVIEWER}`)
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .option('--evidence <hash>', 'Hash of the evidence that the milestone was reached, instead of a reason')
      .action(onProject('release', 'Release the next milestone payment')),
    `round release ${exampleRound} 0 --reason "the wells give water" ${sending}`,
  )
  withExample(
    withReason(withRole(round.command('forfeit')))
      .description(`Cancel all milestone payments of a project that are not released yet. ${BY_REVIEWER}`)
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .action(forfeit),
    `round forfeit ${exampleRound} 1 --reason "no seed was sown" ${sending}`,
  )
  withExample(
    withWrite(round.command('leftover'))
      .description(
        'Send what projects forfeited to the commons, the shared fund; in rounds of the first release, also what is left of the matching pool. Anyone can do this.',
      )
      .argument('<round>', ROUND)
      .action(sendLeftover),
    `round leftover ${exampleRound} ${sending}`,
  )
  withExample(
    withWrite(round.command('owed'))
      .description(
        'Repeat a payment that failed earlier, such as a refused token transfer. Anyone can do this; only the account it is owed to can choose another address with --to.',
      )
      .argument('<round>', ROUND)
      .argument('<from>', 'Address of the account that the payment is owed to')
      .option('--token <token>', TOKEN)
      .option('--to <address>', 'Pay to this address instead')
      .action(collectOwed),
    `round owed ${exampleRound} ${exampleAccount} ${sending}`,
  )
}

function addPowers(round: Command): void {
  withExample(
    withReason(withRole(round.command('cancel')))
      .description(
        'Cancel a round before its result is final, so that all money can be refunded. Needs the role FUNDING_CANCELLING, which the governance Safe holds.',
      )
      .argument('<round>', ROUND)
      .action(cancel),
    `round cancel ${exampleRound} --reason "the city lost its budget" --rpc $RPC_URL --as-calls`,
  )
  withExample(
    withWrite(round.command('refund-pool'))
      .description(
        'Refund an account its part of what is left of the matching pool, or all it paid if the round was cancelled. Anyone can do this.',
      )
      .argument('<round>', ROUND)
      .argument('<funder>', 'Address of the account that paid into the pool')
      .action(refundPool),
    `round refund-pool ${exampleRound} ${exampleAccount} ${sending}`,
  )
  withExample(
    withReason(withRole(round.command('hold')))
      .description(
        'Suspend the payouts of a project for up to 30 days (180 in rounds of earlier versions). Possible once per project. Needs the role FUNDING_COMPLIANCE, which the governance Safe holds.',
      )
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .requiredOption('--until <time>', 'When payouts resume, in UTC, such as 2026-06-30T00:00:00Z')
      .action(hold),
    `round hold ${exampleRound} 0 --until 2026-06-30T00:00:00Z --reason "sanctions check" --rpc $RPC_URL --as-calls`,
  )
  withExample(
    withReason(withRole(round.command('end-hold')))
      .description(
        'Resume the suspended payouts of a project early. Needs the role FUNDING_COMPLIANCE, which the governance Safe holds.',
      )
      .argument('<round>', ROUND)
      .argument('<project>', PROJECT)
      .action(endHold),
    `round end-hold ${exampleRound} 0 --reason "check passed" --rpc $RPC_URL --as-calls`,
  )
}
