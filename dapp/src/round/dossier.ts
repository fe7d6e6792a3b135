import { type Dossier, MAX_DOSSIER_BYTES, parseDossier } from '@nexus/funding/chain/dossier'
import { dossierPath, isOnTheWeb } from '@nexus/funding/pictures/reference'
import { textIn } from '@nexus/kit/published-text'
import { type Hex, keccak256 } from 'viem'

const TIMEOUT_MS = 10_000

async function fetchChecked(url: string, hash: Hex): Promise<string | null> {
  try {
    const response = await fetch(url, { credentials: 'omit', signal: AbortSignal.timeout(TIMEOUT_MS) })
    const bytes = new Uint8Array(await response.arrayBuffer())
    return bytes.length <= MAX_DOSSIER_BYTES && keccak256(bytes) === hash ? new TextDecoder().decode(bytes) : null
  } catch {
    return null // offline, or its server does not let other pages read it
  }
}

/** A document from where its author keeps it; null if it is not there, or was changed. */
export const readDocument = async (uri: string, hash: Hex): Promise<string | null> =>
  isOnTheWeb({ uri }) ? fetchChecked(uri, hash) : textIn(uri, hash)

/** A dossier on the web is read only from the site's copy, which `nexus round pictures` makes. So its host sees no visitor. */
export const readDossierText = (uri: string, hash: Hex): Promise<string | null> =>
  isOnTheWeb({ uri }) ? fetchChecked(dossierPath(hash), hash) : readDocument(uri, hash)

export const readDossier = async (uri: string, hash: Hex): Promise<Dossier> =>
  parseDossier(await readDossierText(uri, hash))

export const readTitle = async (uri: string, hash: Hex): Promise<string | null> => (await readDossier(uri, hash)).name
