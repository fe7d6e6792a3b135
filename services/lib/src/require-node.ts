/**
 * Each entry of the SDK imports this first. Node resolves all named imports before it runs any module, so the SDK reaches newer functions
 * of Node through their module's default export.
 */
import { describeOldNode } from '@nexus/runtime/install'

const oldNode = describeOldNode()
if (oldNode) throw new Error(oldNode)
