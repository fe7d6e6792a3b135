import { amountText, assetAt, parseAmount } from '@nexus/cover/onchain/asset'
import { grievanceAssets } from '@nexus/governance/grievance/accounts'
import { caseTerms, filingCost, statisticsOf, subjectKinds, viewCase } from '@nexus/governance/grievance/case'
import { nextStep } from '@nexus/governance/grievance/next'
import { remediesOf, remedyNames } from '@nexus/governance/grievance/ruling'
import { sellerOf } from '@nexus/governance/grievance/seller'
import { saltedHash } from '@nexus/governance/grievance/settlement'
import { shortageNow, shortageText } from '@nexus/governance/grievance/shortage'
import { inputError } from '@nexus/kit/errors'
import type { Command } from 'commander'
import { toHex, zeroHash } from 'viem'
import { withWrite } from '../shared/act.ts'
import { act, type RecordPlan, type WriteOptions } from '../shared/act-by-role.ts'
import { withExample } from '../shared/example.ts'
import { readBytes, readText } from '../shared/files.ts'
import { type LookOptions, look, withLook } from '../shared/look.ts'
import { emit } from '../shared/output.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress, parseAepId, parsePolicyId } from '../shared/suite.ts'
import type { SentCall } from '../shared/write.ts'
import { advance } from './advance.ts'
import {
  AMOUNT,
  afterwards,
  approval,
  CASE,
  keep,
  newSalt,
  onCase,
  PACK,
  parseCase,
  parseRail,
  plain,
  planOn,
  requireNew,
  SEND,
} from './options.ts'
import { caseDocument, caseText } from './text.ts'

/** Steps of the parties of a case, and those that are open to anybody. */
export function caseCommands(grievance: Command): void {
  withExample(withLook(grievance.command('show')), 'grievance show 17')
    .description('Show a case: what happens next, by when and who can do it, and its history')
    .argument('<case>', CASE)
    .action(show)
  withExample(withLook(grievance.command('stats')), 'grievance stats --rail 1')
    .description('Count the cases of a rail by outcome')
    .option('--rail <n>', 'Number of the rail; 0 for cases that concern no rail', '0')
    .action(stats)
  withExample(
    withWrite(grievance.command('open')),
    `grievance open --about policy:7 --compensation "800 nxUSD" --claim-file claim.txt ${SEND}`,
  )
    .description(
      'Open a case against somebody. Anyone can do this; it costs a bond, which you get back unless the case is dismissed. An equity credential waives the bond.',
    )
    .option(
      '--respondent <address>',
      'Account that the complaint is against (default: who sold the policy that --about names)',
    )
    .option('--for <address>', 'Account that you complain for (default: your own)')
    .option('--rail <n>', 'Number of the rail that the case concerns; 0 for none', '0')
    .option('--about <kind:id>', `Subject of the case, as KIND:ID. KIND is one of: ${subjectKinds.slice(1).join(', ')}`)
    .requiredOption('--claim-file <file>', 'Text of the claim (UTF-8). Only a salted hash of it goes on chain')
    .option(
      '--salt-file <file>',
      'New file to save the salt in (default: the claim file with .salt added). Keep it: the arbiters need it to check the claim',
    )
    .option('--compensation <amount>', AMOUNT, '0')
    .option('--remedies <names...>', 'Other remedies to ask for: suspension, delisting, correction, apology')
    .action(open)
  onCase(grievance, 'answer', 'Answer a case. Only its respondent can do this.', '--answer-file answer.txt')
    .requiredOption('--answer-file <file>', 'Text of the answer (UTF-8). Only a salted hash of it goes on chain')
    .option(
      '--salt-file <file>',
      'New file to save the salt in (default: the answer file with .salt added). Keep it: the arbiters need it to check the answer',
    )
    .action(answer)
  for (const [name, functionName, what, title] of simple)
    onCase(grievance, name, what).action((text: string, options: WriteOptions) =>
      act(options, network =>
        planOn(network, text, title, { contract: 'GrievanceRail', function: functionName, args: [parseCase(text)] }),
      ),
    )
  onCase(grievance, 'advance', 'Move a case to its next state once its deadline has passed. Anyone can do this.')
    .option('--signature <hex>', 'For a draw by time: the signature of the round of drand, unless it is on chain')
    .action(advance)
  onCase(
    grievance,
    'cite',
    'Submit evidence for the arbiters: a file such as a photo, or an evidence pack. Only the parties can do this.',
    '--file gauge.jpg',
  )
    .option('--file <file>', 'File to submit. Only a salted hash of it goes on chain; show the arbiters the file')
    .option('--salt-file <file>', 'New file to save the salt in (default: the file with .salt added)')
    .option('--aep <id>', 'Instead of --file: ID of an anchored evidence pack')
    .option('--hash <hash>', 'Instead of --file: salted hash that you computed yourself')
    .action(cite)
  onCase(grievance, 'strike', 'Record that a cited evidence pack has become void. Anyone can do this.', `--aep ${PACK}`)
    .requiredOption('--aep <id>', 'ID of the evidence pack')
    .action(strike)
  onCase(
    grievance,
    'appeal',
    'Appeal a ruling to a larger panel, which decides for good. Anyone can do this, for a bond; contracts of earlier versions accept only the parties.',
  ).action(appeal)
}

const simple = [
  [
    'take-over',
    'takeOver',
    'Take over a case that somebody else opened for you. Only the complainant can do this.',
    'Take over a case',
  ],
  [
    'withdraw',
    'withdraw',
    'Withdraw a case before its panel is drawn, and get the bond back. Only the complaining side can do this.',
    'Withdraw a case',
  ],
] as const

async function show(text: string, options: LookOptions): Promise<void> {
  const { view, next, token } = await look(options, async network => {
    const found = await viewCase(network, parseCase(text))
    const { asset } = await grievanceAssets(network)
    return { view: found, next: await nextStep(network, found), token: await assetAt(network, asset) }
  })
  emit(options.json === true, caseDocument(view, next), () => caseText(view, next, token))
}

async function stats(options: LookOptions & { rail: string }): Promise<void> {
  const found = await look(options, network => statisticsOf(network, parseRail(options.rail)))
  const document = plain(found) as Record<string, number | string>
  emit(options.json === true, document, () =>
    Object.entries(document)
      .map(([name, value]) => `${name.padEnd(12)} ${value}`)
      .join('\n'),
  )
}

interface OpenOptions extends WriteOptions {
  respondent?: string
  for?: string
  rail: string
  about?: string
  claimFile: string
  saltFile?: string
  compensation: string
  remedies?: string[]
}

async function open(options: OpenOptions): Promise<void> {
  const [kindText = 'none', idText] = options.about?.split(':') ?? []
  const subjectKind = (subjectKinds as readonly string[]).indexOf(kindText)
  if (subjectKind < 0)
    throw inputError(
      'bad-subject',
      `unknown subject "${kindText}" in --about; use KIND:ID with one of: ${subjectKinds.slice(1).join(', ')}`,
      { kindText },
    )
  const policyId = kindText === 'policy' ? parsePolicyId(idText ?? '') : null
  const subjectId =
    policyId !== null ? toHex(policyId, { size: 32 }) : idText === undefined ? zeroHash : parseHash(idText, '--about')
  if (!options.respondent && policyId === null)
    throw inputError(
      'no-respondent',
      'nobody to complain about: name an account with --respondent ADDRESS, or a policy with --about policy:ID',
    )
  const remedies = remediesOf(options.remedies ?? [])
  const salt = newSalt()
  const saltFile = options.saltFile ?? `${options.claimFile}.salt`
  requireNew(saltFile)
  const claimHash = saltedHash(await readText(options.claimFile), salt)
  await act(options, async (network, account): Promise<RecordPlan> => {
    const filer = await account()
    const complainant = options.for === undefined ? filer : parseAddress(options.for)
    const respondent = options.respondent ? parseAddress(options.respondent) : await sellerOf(network, policyId ?? 0n)
    const { bondAssets, waived, asset, spender } = await filingCost(network, filer)
    const token = await assetAt(network, asset)
    const claimedAssets = parseAmount(options.compensation, token)
    const shortage = await shortageNow(network, [complainant, filer, respondent])
    const warning =
      shortage &&
      `${shortageText(shortage)}. Arbiters who are listed later do not count. Without a settlement, this case ends without a ruling`
    const filing = {
      ...{ complainant, respondent, railId: parseRail(options.rail), subjectKind, subjectId, claimHash },
      ...{ claimedAssets, remedies },
    }
    return {
      title: 'Open a case',
      calls: [...approval(asset, spender, bondAssets), { contract: 'GrievanceRail', function: 'open', args: [filing] }],
      effects: {
        ...(plain(filing) as object),
        remedies: remedyNames(remedies),
        bondAssets: `${bondAssets}`,
        waived,
        ...(warning ? { warning } : {}),
      },
      rows: [
        ['complainant', complainant],
        ['respondent', respondent],
        [
          'asks for',
          `${amountText(claimedAssets, token)}${remedyNames(remedies)
            .map(one => `, ${one}`)
            .join('')}`,
        ],
        ['claim', `${options.claimFile}; keep it and ${saltFile}, because the arbiters need both`],
        ['bond', waived ? 'waived' : `${amountText(bondAssets, token)}; returned unless the case is dismissed`],
        ...(warning ? [['warning', warning] as const] : []),
      ],
      // without it the claim could not be shown
      before: () => keep(saltFile, `${salt}\n`),
      after: sent => afterwards(network, openedBy(sent)),
    }
  })
}

/** The number of the case that a transaction opened. */
function openedBy(sent: readonly SentCall[]): bigint {
  const opened = sent.flatMap(({ events }) => events).find(({ event }) => event === 'CaseOpened')
  if (!opened) throw new Error('the transaction opened no case')
  return opened.args['caseId'] as bigint
}

async function answer(text: string, options: WriteOptions & { answerFile: string; saltFile?: string }): Promise<void> {
  const salt = newSalt()
  const saltFile = options.saltFile ?? `${options.answerFile}.salt`
  requireNew(saltFile)
  const answerHash = saltedHash(await readText(options.answerFile), salt)
  await act(options, async network => {
    const plan = await planOn(network, text, 'Answer a case', {
      ...{ contract: 'GrievanceRail', function: 'answer', args: [parseCase(text), answerHash] },
    })
    return {
      ...plan,
      before: () => keep(saltFile, `${salt}\n`),
      effects: { ...plan.effects, answerHash },
      rows: [...plan.rows, ['answer hash', `${answerHash}, salt in ${saltFile}`]],
    }
  })
}

interface CiteOptions extends WriteOptions {
  file?: string
  saltFile?: string
  aep?: string
  hash?: string
}

async function cite(text: string, { file, aep, hash, ...options }: CiteOptions): Promise<void> {
  if ([file, aep, hash].filter(one => one !== undefined).length !== 1)
    throw inputError('usage', 'give the evidence in one way: --file FILE, --aep ID or --hash HASH')
  const salt = newSalt()
  const saltFile = options.saltFile ?? `${file}.salt`
  if (file !== undefined) requireNew(saltFile)
  const exhibit =
    file === undefined ? parseHash(`${aep ?? hash}`, aep ? '--aep' : '--hash') : saltedHash(await readBytes(file), salt)
  await act(options, async network => {
    const plan = await planOn(network, text, 'Submit evidence', {
      contract: 'GrievanceRail',
      function: aep ? 'citeEvidence' : 'commitEvidence',
      args: [parseCase(text), exhibit],
    })
    if (file === undefined) return plan
    return {
      ...plan,
      before: () => keep(saltFile, `${salt}\n`),
      rows: [...plan.rows, ['evidence', `${file}, hash ${exhibit}, salt in ${saltFile}`]],
    }
  })
}

async function strike(text: string, options: WriteOptions & { aep: string }): Promise<void> {
  const args = [parseCase(text), parseAepId(options.aep)]
  await act(options, network =>
    planOn(network, text, 'Record that evidence is void', {
      contract: 'GrievanceRail',
      function: 'strikeEvidence',
      args,
    }),
  )
}

async function appeal(text: string, options: WriteOptions): Promise<void> {
  await act(options, async (network, account) => {
    const caseId = parseCase(text)
    const { appealBondAssets } = await caseTerms(network, caseId)
    const { asset, spender } = await filingCost(network, await account())
    const token = await assetAt(network, asset)
    const plan = await planOn(
      ...([network, text, 'Appeal a ruling'] as const),
      ...approval(asset, spender, appealBondAssets),
      {
        contract: 'GrievanceRail',
        function: 'appeal',
        args: [caseId],
      },
    )
    const bond = `${amountText(appealBondAssets, token)}; returned if the second panel gives you more`
    return {
      ...plan,
      effects: { ...plan.effects, bondAssets: `${appealBondAssets}` },
      rows: [...plan.rows, ['bond', bond]],
    }
  })
}
