/** Opens a register of residents. Its address follows from its parties and its secret. Node only. */
import { randomBytes } from 'node:crypto'
import { existsSync } from 'node:fs'
import type { Readable } from '@nexus/actions/reading'
import { createWiring, type Sender } from '@nexus/actions/send-calls'
import { notWritten, writeFileDurably } from '@nexus/kit/durable'
import { inputError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { ensureDeployed, ensureSingletonFactory, ownArtifact, placed } from '@nexus/runtime/chain/create2'
import { type Address, bytesToHex, type Hex, isHash, keccak256 } from 'viem'
import { requireFunding } from '../chain/network.ts'

type Parties = Record<'clerk' | 'council' | 'treasury', Address>

/** @throws NexusError `wrong-secret` */
export function parseSecret(text: string, file: string): Hex {
  const secret = text.trim()
  if (isHash(secret)) return secret
  throw inputError('wrong-secret', `${file} is not a secret: use the file that \`nexus residents open\` wrote`, {
    file,
  })
}

export const readSecret = (file: string): Hex => parseSecret(readLimited(file).toString(), file)

/** Only its owner can read it. */
export const writePrivate = (file: string, parts: Iterable<string>): Promise<void> =>
  writeFileDurably(file, parts, 0o600).catch((cause: Error) => {
    throw notWritten(file, cause)
  })

export function placeRegister({ manifest }: Readable, { clerk, council, treasury }: Parties, secret: Hex) {
  const artifact = ownArtifact('ResidentRegister')
  const args = [requireFunding(manifest).factory, clerk, council, treasury, keccak256(secret)]
  return { address: placed(artifact, args).address, artifact, args }
}

/** It writes a secret unless the file has one, so it is safe to repeat. */
export async function openRegister(sender: Sender, parties: Parties, secretFile: string): Promise<Address> {
  if (!existsSync(secretFile)) await writePrivate(secretFile, [`${bytesToHex(randomBytes(32))}\n`])
  const { address, artifact, args } = placeRegister(sender.network, parties, readSecret(secretFile))
  const wiring = createWiring(sender)
  await ensureSingletonFactory(wiring)
  await ensureDeployed(wiring, 'ResidentRegister', artifact, args)
  return address
}
