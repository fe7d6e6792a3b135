export { type CoverView, type PartView, viewCover } from '@nexus/cover/legacy/cover/read'
export { readHistory } from '@nexus/cover/onchain/history'
