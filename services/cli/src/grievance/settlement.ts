import { existsSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { type Asset, amountText, parseAmount } from '@nexus/actions/asset'
import { readGrievanceToken } from '@nexus/governance/grievance/accounts'
import { settleCase } from '@nexus/governance/grievance/actions/parties'
import { caseStanding } from '@nexus/governance/grievance/case'
import { grievanceAt } from '@nexus/governance/grievance/contracts'
import { settlementData } from '@nexus/governance/grievance/settlement'
import { inputError } from '@nexus/kit/errors'
import { parseUtcSeconds } from '@nexus/kit/time'
import { type Hex, keccak256, stringToBytes } from 'viem'
import { z } from 'zod'
import { declaredCommand } from '../shared/declared.ts'
import { action } from '../shared/define.ts'
import { sending } from '../shared/example.ts'
import { flag, type Input, optional, required, withDefault } from '../shared/fields.ts'
import { readJson, readText } from '../shared/files.ts'
import { openNetwork } from '../shared/network.ts'
import { networkOptions } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'
import { signerOf, signerOptions } from '../shared/signer.ts'
import { onCase, paying, showCase } from './declared.ts'
import { caseArgument, hex32 } from './options.ts'

const settlementFile = z.strictObject({
  caseId: z.string(),
  assets: z.string(),
  apology: z.boolean(),
  textHash: hex32,
  expiresAt: z.int(),
  signatures: z.record(
    z.string(),
    z.custom<Hex>(text => typeof text === 'string' && /^0x[0-9a-f]+$/.test(text)),
  ),
})
type SettlementFile = z.infer<typeof settlementFile>

async function readSettlement(file: string, caseId: bigint): Promise<SettlementFile> {
  const parsed = settlementFile.safeParse(await readJson(file))
  if (!parsed.success)
    throw inputError(
      'bad-settlement',
      `${file} is not a settlement file: create one with \`nexus complaint sign-settlement\``,
      { file },
    )
  if (parsed.data.caseId !== `${caseId}`)
    throw inputError('other-case', `${file} is a settlement of case ${parsed.data.caseId}, not of case ${caseId}`, {
      file,
    })
  return parsed.data
}

const termsOptions = {
  file: required('file', 'Settlement file; pass it to the other party to sign'),
  pays: withDefault(optional('amount', 'Amount that the respondent pays, such as "300 nxUSD"'), '0'),
  apology: flag('The respondent also has to publish an apology'),
  text: optional('file', 'Text of the agreement (UTF-8). Required for a new settlement'),
  expires: optional('time', 'Time by which the settlement must be on chain (UTC). Required for a new settlement'),
}

async function newSettlement(caseId: bigint, input: Input<typeof termsOptions>, token: Asset): Promise<SettlementFile> {
  const { file, pays, apology, text, expires } = input
  if (!text || !expires)
    throw inputError('usage', `${file} does not exist yet: add --text FILE and --expires TIME to create it`)
  return {
    caseId: `${caseId}`,
    assets: `${parseAmount(pays, token)}`,
    apology: apology === true,
    textHash: keccak256(stringToBytes(await readText(text))),
    expiresAt: parseUtcSeconds(expires),
    signatures: {},
  }
}

const signSettlement = action({
  description:
    'Sign a settlement between the parties. Creates the file if it does not exist, else adds your signature to it. Nothing is sent.',
  example: `17 --file settlement.json --pays "300 nxUSD" --text agreement.md --expires 2027-03-01 ${sending}`,
  args: caseArgument,
  options: { ...termsOptions, ...networkOptions, ...signerOptions },
  async run(input) {
    const { caseId, file } = input
    const network = await openNetwork(input)
    const account = await signerOf(input)
    const { rail } = grievanceAt(network.manifest)
    const { token } = await readGrievanceToken(network)
    const terms = existsSync(file) ? await readSettlement(file, caseId) : await newSettlement(caseId, input, token)
    const { signatures, assets, apology, textHash, expiresAt } = terms
    const message = { caseId, assets: BigInt(assets), apology, textHash, expiresAt }
    const signature = await account.signTypedData(settlementData(network.manifest.chainId, rail, message))
    const signed = { ...terms, signatures: { ...signatures, [account.address]: signature } }
    await writeFile(file, `${JSON.stringify(signed, null, 2)}\n`)
    const pays = `${amountText(message.assets, token)}${apology ? ' and publishes an apology' : ''}`
    emit(false, null, () => `${account.address} has signed: the respondent pays ${pays}.`)
  },
})

const settle = declaredCommand(settleCase, {
  ...onCase,
  ...paying,
  description:
    'Close a case with a settlement that both parties have signed. Anyone can do this; the respondent itself, if its bond is too small or committed.',
  example: '17 --file settlement.json',
  keys: { assets: null, apology: null, textHash: null, expiresAt: null, byComplainant: null, byRespondent: null },
  inputs: { ...caseArgument, file: required('file', 'Settlement file with both signatures') },
  async read({ caseId, file }, { network }) {
    const { assets, apology, textHash, expiresAt, signatures } = await readSettlement(file, caseId)
    const { complainant, respondent } = await caseStanding(network, caseId)
    const [byComplainant, byRespondent] = [signatures[complainant], signatures[respondent]]
    if (!byComplainant || !byRespondent)
      throw inputError(
        'not-signed',
        `${byComplainant ? respondent : complainant} has not signed ${file} yet: both parties must sign with \`nexus complaint sign-settlement\``,
      )
    return { assets: BigInt(assets), apology, textHash, expiresAt, byComplainant, byRespondent }
  },
  show: ({ input, read: { assets, apology } }, deps) =>
    showCase(deps, input.caseId, {
      effects: { assets, apology },
      rows: apology ? [['apology', 'the respondent has to publish one']] : [],
    }),
})

export const settlement = { 'sign-settlement': signSettlement, settle }
