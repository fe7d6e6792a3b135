import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { encodeProof, type ProofFile } from '@nexus/kit/proof-file'
import { prove, reconstruct } from '@nexus/payout/reconstruct/reconstruct'
import { firstOf, packSource } from '@nexus/payout/reconstruct/store'
import type { Reconstruction } from '@nexus/payout/reconstruct/types'
import { expect } from 'chai'
import { audit } from './auditor.ts'

const withoutNotes = ({ steps }: Reconstruction) => steps.map(({ note: _, ...step }) => step)

/** Checks a payout with a proof file and no store, by both programs, which must agree in all but words. */
export async function byProof(proof: ProofFile, rpcUrl: string): Promise<Reconstruction> {
  const folder = await mkdtemp(path.join(tmpdir(), 'nexus-proof-'))
  try {
    const file = path.join(folder, 'proof.json')
    await writeFile(file, encodeProof(proof))
    const tx = proof.payoutTx
    const [ours, theirs] = await Promise.all([
      reconstruct({ tx, rpcUrl, packs: firstOf([]), proof }),
      audit(tx, rpcUrl, '', '--proof', file, '--json'),
    ])
    expect(theirs.status, theirs.stderr).to.equal(ours.ok ? 0 : 3)
    expect(withoutNotes(JSON.parse(theirs.stdout))).to.deep.equal(withoutNotes(ours))
    return ours
  } finally {
    await rm(folder, { recursive: true })
  }
}

export async function proofOf(tx: string, { url, store }: { url: string; store: string }): Promise<ProofFile> {
  const { result, proof } = await prove({ tx, rpcUrl: url, packs: packSource(store) })
  if (!proof) throw new Error(JSON.stringify(result.steps.filter(({ ok }) => !ok)))
  return proof
}

/** The proof file of a payout gives the steps that a scan gives. */
export async function expectSameByProof(tx: string, world: { url: string; store: string }): Promise<ProofFile> {
  const proof = await proofOf(tx, world)
  const scanned = await reconstruct({ tx, rpcUrl: world.url, packs: packSource(world.store), scan: true })
  expect(scanned.ok).to.equal(true)
  expect(withoutNotes(await byProof(proof, world.url))).to.deep.equal(withoutNotes(scanned))
  return proof
}
