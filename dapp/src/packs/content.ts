import { type PackContent, readContent } from '@nexus/cover/marketplace/catalogue'
import type { ListedPack } from '@nexus/cover/marketplace/registry'
import { useRead } from '../ui/read.ts'

const NOT_DOWNLOADED: PackContent = { untrustedContent: null, problem: null }

/** Each pack downloads by itself, so a slow server delays no other. */
export const useContent = (pack: ListedPack, isWanted: boolean) =>
  useRead(`content of pack ${pack.componentId} ${isWanted}`, async () =>
    isWanted ? readContent(pack, null) : NOT_DOWNLOADED,
  )
