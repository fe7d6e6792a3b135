import type { Hex } from '@nexus/kit/canonical'

/** `packs/released.json`: the evidence code of releases. Covers name its hashes, so it never changes. */
export interface Released {
  /** By path under `oracles/`. */
  files: Readonly<Record<string, { release: string; sha256: string }>>
  /** By name and version, such as `spi@1.0.0`. */
  models: Readonly<Record<string, ReleasedVersion>>
  sources: Readonly<Record<string, ReleasedVersion>>
}

interface ReleasedVersion {
  /** The first release that has it. */
  release: string
  codeHash: Hex
}
