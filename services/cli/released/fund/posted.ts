export {
  bondsAt,
  type JudgedPost,
  judgedPosts,
  knownAt,
  postsAt,
  requireAnswerers,
  requireNothingUnderWay,
} from '@nexus/funding/legacy/posts'
export { parseId } from '../../src/legacy/fund/fields.ts'
