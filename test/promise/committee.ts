/** What the four operators do in a story. */
import { DAY } from '@nexus/kit/time'
import {
  concat,
  encodePacked,
  type Hex,
  parseSignature,
  serializeCompactSignature,
  sha256,
  signatureToCompactSignature,
  zeroHash,
} from 'viem'
import { hash, usd } from './abis.ts'
import type { Stage } from './stage.ts'

const QUORUM = 3
const EQL = 3

export const toCompact = (signature: Hex): Hex =>
  serializeCompactSignature(signatureToCompactSignature(parseSignature(signature)))

/** Has the seats announce a committee of the same operators, and waits for its start. Each pays its own bond, unless `payer` does. */
export async function nextCommittee(stage: Stage, payer?: Hex) {
  const { bonds, operators, registry, token } = stage
  const version = (await registry.read('currentConfigVersion')) + 1
  const content = [operators, operators.map(hash), QUORUM, BigInt(version)]
  const committeeId = await bonds.read('committeeIdOf', ...content)
  for (const operator of operators) {
    await token.write(payer ?? operator, 'approve', bonds.address, usd(10_000))
    await bonds.write(payer ?? operator, 'post', committeeId, operator)
  }
  await stage.decide(bonds.call('announce', ...content, stage.now() + 14 * DAY))
  const [, , startsAt] = await registry.read('configuration', version)
  await stage.goTo(startsAt)
  return committeeId
}

interface Reading {
  feedId: Hex
  from: number
  to: number
  value: number
  /** What the pack states. If that differs from `value`, the report is a lie that can be proved. */
  truth?: number
  flags?: number
  /** The pack's one claim, in place of that of its reading. */
  content?: Hex
}

/** Returns the report of a reading that the first three operators have signed, and the proof of what its pack states. */
export async function signReading(stage: Stage, reading: Reading) {
  const { feedId, from, to, value, truth = value, flags = 0 } = reading
  const { operators, registry } = stage
  const sequence = registry.events('AepAnchored').length + 1
  const content =
    reading.content ??
    encodePacked(
      ['bytes32', 'int64', 'uint64', 'uint64', 'uint8', 'uint8'],
      [feedId, BigInt(truth), BigInt(from), BigInt(to), EQL, flags],
    )
  const salt = hash(`salt ${sequence}`)
  const aepId = sha256(concat(['0x00', salt, content]))
  const header = encodePacked(
    ['int64', 'uint40', 'uint40', 'uint32', 'uint8', 'uint8', 'uint32', 'uint32'],
    [BigInt(value), from, to, sequence, EQL, flags, await registry.read('currentConfigVersion'), 2 ** QUORUM - 1],
  )
  const digest = await registry.read('reportDigest', feedId, aepId, zeroHash, header)
  const signed = await Promise.all(operators.slice(0, QUORUM).map(one => stage.signerOf(one).sign({ hash: digest })))
  return {
    aepId,
    report: { feedId, aepId, receiptsRoot: zeroHash, header, signatures: concat(signed.map(toCompact)) },
    statement: { content, salt, index: 0n, size: 1n, proof: [] },
  }
}

/** Waits for the end of a reading's window, and anchors it. */
export async function anchor(stage: Stage, reading: Reading) {
  await stage.goTo(reading.to)
  const signed = await signReading(stage, reading)
  const { feedId, aepId, receiptsRoot, header, signatures } = signed.report
  const attestation = concat([signatures, ...stage.operators.slice(QUORUM)])
  await stage.registry.write(stage.keeper, 'anchor', feedId, aepId, receiptsRoot, header, attestation)
  return signed
}
