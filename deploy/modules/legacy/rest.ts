import type { IgnitionModuleBuilder, NamedArtifactContractDeploymentFuture } from '@nomicfoundation/ignition-core'
import { deployExtensions, type ExtensionDeps } from '../extensions.ts'
import { matchPosts, type PostedResultTerms } from './posted.ts'

type Contract = NamedArtifactContractDeploymentFuture<string>

export interface RestOptions extends ExtensionDeps {
  policyBook: Contract
  coverBook: Contract
  posted?: PostedResultTerms
}

/** The extensions, with the frozen PolicyCompensation and MatchPosts. */
export function deployRest(m: IgnitionModuleBuilder, deps: RestOptions) {
  const compensation = m.contract('PolicyCompensation', [deps.policyBook, deps.coverBook])
  const extensions = deployExtensions(m, deps, [compensation])
  const posts = matchPosts(m, { ...deps, rounds: extensions.roundFactory }, deps.posted)
  return { ...extensions, compensation, matchPosts: posts }
}
