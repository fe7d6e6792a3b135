import { stat } from 'node:fs/promises'
import { basename } from 'node:path'
import { readPack, readPackFile } from '@nexus/evidence/aep/folder'
import type { Files } from '@nexus/evidence/aep/pack'
import { proveClaim } from '@nexus/evidence/aep/prove'
import { verifyAndRecompute } from '@nexus/evidence/aep/recompute'
import { type Check, type Verification, verifyPack } from '@nexus/evidence/aep/verify'
import { unzipPack } from '@nexus/evidence/aep/zip'
import type { Hex } from '@nexus/kit/canonical'
import { inputError, verificationError } from '@nexus/kit/errors'
import { type Input, jsonOption, negated, optional, required } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { groupChecks } from './check-groups.ts'

export const verifyOptions = {
  aepId: optional('hash', 'ID that the pack must have; exit status 3 if it has another'),
  recompute: negated('Do not run the code in the pack; check hashes and signatures only'),
  ...jsonOption,
}

export type VerifyCommandOptions = Input<typeof verifyOptions>

/** A zip stays bytes: whether it is the one zip form of its files is the first thing to check. */
export async function load(path: string): Promise<Uint8Array | Files> {
  const isFolder = (await stat(path).catch(() => null))?.isDirectory() === true
  return isFolder ? (await readPack(path)).files : readPackFile(path)
}

function aepIdOf(text: string | undefined): { aepId: Hex } | Record<never, never> {
  if (text === undefined) return {}
  if (!/^0x[0-9a-fA-F]{64}$/.test(text))
    throw inputError('usage', `invalid --aep-id "${text}": expected 0x and 64 hex digits`)
  return { aepId: text.toLowerCase() as Hex }
}

export async function verify(path: string, options: VerifyCommandOptions): Promise<void> {
  const pack = await load(path)
  const expected = aepIdOf(options.aepId)
  const { aepId, ok, checks } = options.recompute
    ? await verifyAndRecompute(pack, expected)
    : verifyPack(pack, expected)
  emit(options.json === true, { aepId, ok, checks }, () => describe(path, { aepId, ok, checks }, options.aepId))
  refuse(path, checks)
}

function refuse(path: string, checks: readonly Check[]): void {
  const failed = checks.filter(({ ok }) => !ok)
  if (failed.length === 0) return
  const names = failed.map(({ check }) => check)
  throw verificationError('pack-refused', `${path} failed verification: ${names.join('; ')}`, { path, failed: names })
}

const shorten = (text: string): string => (text.length > 200 ? `${text.slice(0, 200)}…` : text)

type Verdict = Pick<Verification, 'aepId' | 'ok' | 'checks'>

function describe(path: string, { aepId, ok, checks }: Verdict, asked: string | undefined): string {
  const failed = checks.filter(check => !check.ok)
  const known = asked ?? /0x[0-9a-f]{64}/.exec(basename(path))?.[0]
  const unread = `unknown: the file is not a readable pack${known === undefined ? '' : ` (expected ${known})`}`
  return [
    `${ok ? 'verified' : 'REFUSED '}  ${path}`,
    `aepId     ${aepId ?? unread}`,
    `checked   ${groupChecks(checks).join(' · ')}`,
    ...failed.flatMap(({ check, expected, actual }) => [
      `failed    ${check}`,
      `  expected  ${shorten(expected)}`,
      `  found     ${shorten(actual)}`,
    ]),
  ].join('\n')
}

export const proveOptions = {
  claim: required('name', 'Claim or file to prove, such as claim/index or inputs/data.csv'),
  ...jsonOption,
}

export type ProveOptions = Input<typeof proveOptions>

export async function prove(path: string, { claim, json }: ProveOptions): Promise<void> {
  const files = await openVerified(path)
  const proof = proveClaim(files, claim)
  emit(json === true, proof, () =>
    [
      `claim    ${proof.name}`,
      `content  ${proof.content}`,
      `salt     ${proof.salt}`,
      `leaf     ${proof.leaf}  = SHA-256(00 ‖ salt ‖ content)`,
      `index    ${proof.index} of ${proof.size} leaves`,
      ...proof.proof.map((hash, n) => `${n === 0 ? 'proof' : '     '}    ${hash}`),
      `root     ${proof.root}`,
    ].join('\n'),
  )
}

/** Nothing is proved from, or shown of, a pack that is not in order. @throws NexusError `pack-refused` */
export async function openVerified(path: string): Promise<Files> {
  const pack = await load(path)
  refuse(path, verifyPack(pack).checks)
  return pack instanceof Uint8Array ? unzipPack(pack) : pack
}
