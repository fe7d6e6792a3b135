import { type Manifest, manifestSchema } from '@nexus/chain/manifest'
import { inputError } from '@nexus/kit/errors'

/**
 * Checks the parsed JSON of a `manifest.json`. The manifest names the contracts that you trust: get it from a source that you trust.
 * @throws NexusError `manifest-invalid`
 * @example
 * const manifest = parseManifest(await (await fetch('/manifest.json')).json())
 */
export function parseManifest(json: unknown): Manifest {
  const parsed = manifestSchema.safeParse(json)
  if (parsed.success) return parsed.data
  const problems = parsed.error.issues.map(({ path, message }) => `${path.join('.') || 'the document'}: ${message}`)
  throw inputError('manifest-invalid', `invalid manifest: ${problems.join('; ')}`, { problems })
}
