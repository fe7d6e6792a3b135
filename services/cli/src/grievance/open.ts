import { amountText, parseAmount } from '@nexus/actions/asset'
import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { fileCase } from '@nexus/governance/grievance/actions/parties'
import { subjectKinds } from '@nexus/governance/grievance/case'
import { remedyNames } from '@nexus/governance/grievance/ruling'
import { sellerOf } from '@nexus/governance/grievance/seller'
import { saltedHash } from '@nexus/governance/grievance/settlement'
import { shortageText } from '@nexus/governance/grievance/shortage'
import { inputError } from '@nexus/kit/errors'
import { type Hex, toHex, zeroHash } from 'viem'
import { declaredCommand } from '../shared/declared.ts'
import { optional, optionalList, orName, required, withDefault } from '../shared/fields.ts'
import { readText } from '../shared/files.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress, parsePolicyId } from '../shared/suite.ts'
import type { SentCall } from '../shared/write.ts'
import { paying } from './declared.ts'
import { AMOUNT, afterwards, keep, newSalt, parseRail, requireNew } from './options.ts'

const KINDS = subjectKinds.slice(1).join(', ')

function parseSubject(text: string): { subjectKind: number; subjectId: Hex; policyId: bigint | null } {
  const [kindText = '', idText] = text.split(':')
  const subjectKind = (subjectKinds as readonly string[]).indexOf(kindText)
  if (subjectKind < 0)
    throw inputError('bad-subject', `unknown subject "${kindText}" in --about; use KIND:ID with one of: ${KINDS}`, {
      kindText,
    })
  if (kindText !== 'policy')
    return { subjectKind, subjectId: idText === undefined ? zeroHash : parseHash(idText, '--about'), policyId: null }
  const policyId = parsePolicyId(idText ?? '')
  return { subjectKind, subjectId: toHex(policyId, { size: 32 }), policyId }
}

export const open = declaredCommand(fileCase, {
  description:
    'Open a case against somebody. Anyone can do this; it costs a bond, which you get back unless the case is dismissed. An equity credential waives the bond.',
  example: '--about policy:7 --compensation "800 nxUSD" --claim-file claim.txt',
  keys: { complainant: 'for', claimHash: null, subjectKind: null, subjectId: null },
  inputs: {
    respondent: optional(
      'address',
      'Account that the complaint is against (default: who sold the policy that --about names)',
      parseAddress,
    ),
    for: optional('address', 'Account that you complain for (default: your own)', parseAddress),
    rail: withDefault(
      orName(optional('n', 'Number of the rail that the case concerns; 0 for none', parseRail), 'rail'),
      '0',
    ),
    about: optional('kind:id', `Subject of the case, as KIND:ID. KIND is one of: ${KINDS}`, parseSubject),
    claimFile: required('file', 'Text of the claim (UTF-8). Only a salted hash of it goes on chain'),
    saltFile: optional(
      'file',
      'New file to save the salt in (default: the claim file with .salt added). Keep it: the arbiters need it to check the claim',
    ),
    compensation: withDefault(optional('amount', AMOUNT), '0'),
    remedies: optionalList('names', 'Other remedies to ask for: suspension, delisting, correction, apology'),
  },
  ...paying,
  async read(input, { network }) {
    const { claimFile, saltFile = `${claimFile}.salt` } = input
    const { subjectKind, subjectId, policyId } = input.about ?? parseSubject('none')
    const respondent = input.respondent ?? (policyId !== null && (await sellerOf(network, policyId)))
    if (!respondent)
      throw inputError(
        'no-respondent',
        'nobody to complain about: name an account with --respondent ADDRESS, or a policy with --about policy:ID',
      )
    const salt = newSalt()
    requireNew(saltFile)
    const { token } = await readGrievanceToken(network)
    return {
      respondent,
      claimHash: saltedHash(await readText(claimFile), salt),
      compensation: parseAmount(input.compensation, token),
      subjectKind: subjectKind > 0 ? subjectKinds[subjectKind] : undefined,
      subjectId,
      salt,
      saltFile,
      token,
    }
  },
  show({ planned, input, read: { salt, saltFile, token } }, { network }) {
    const { filing, bondAssets, waived, shortage, appealWarning } = planned
    const remedies = remedyNames(filing.remedies)
    const warning = shortage
      ? `${shortageText(shortage)}. Arbiters who are listed later do not count. Without a settlement, this case ends without a ruling`
      : appealWarning
    return {
      effects: { ...filing, remedies, bondAssets, waived, ...(warning && { warning }) },
      rows: [
        ['complainant', filing.complainant],
        ['respondent', filing.respondent],
        ['asks for', [amountText(filing.claimedAssets, token), ...remedies].join(', ')],
        ['claim', `${input.claimFile}; keep it and ${saltFile}, because the arbiters need both`],
        ['bond', waived ? 'waived' : `${amountText(bondAssets, token)}; returned unless the case is dismissed`],
      ],
      // without it the claim could not be shown
      before: () => keep(saltFile, `${salt}\n`),
      after: sent => afterwards(network, openedBy(sent)),
    }
  },
})

/** The number of the case that a transaction opened. */
function openedBy(sent: readonly SentCall[]): bigint {
  const opened = sent.flatMap(({ events }) => events).find(({ event }) => event === 'CaseOpened')
  if (!opened) throw new Error('the transaction opened no case')
  return opened.args['caseId'] as bigint
}
