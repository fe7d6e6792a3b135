import { type Manifest, manifestSchema } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'

/**
 * Checks a `manifest.json`, as text or parsed. The manifest names the contracts that you trust: get it from a source that you trust.
 * @throws NexusError `manifest-invalid`
 * @example
 * const manifest = parseManifest(await (await fetch('/manifest.json')).json())
 */
export function parseManifest(json: unknown): Manifest {
  const parsed = manifestSchema.safeParse(typeof json === 'string' ? parseText(json) : json)
  if (parsed.success) return parsed.data
  const problems = parsed.error.issues.map(({ path, message }) => `${path.join('.') || 'the document'}: ${message}`)
  throw inputError('manifest-invalid', `invalid manifest: ${problems.join('; ')}`, { problems })
}

function parseText(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch (error) {
    const message = 'invalid manifest: the text is not JSON. Pass the content of the file, or its path to readManifest'
    throw inputError('manifest-invalid', message, { problems: ['the document: not JSON'] }, error)
  }
}
