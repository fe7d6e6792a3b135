/**
 * Each entry of the SDK imports this first. Node resolves all named imports before it runs any module, so the SDK reaches newer functions
 * of Node through their module's default export. The check is for a function, because much of the SDK also runs on Hardhat's Node 22.
 */
import module from 'node:module'

if (!module.registerHooks)
  throw new Error(
    `Node ${process.versions.node} is too old for the Nexus SDK: use Node 24.8 or newer, such as with \`nvm install 24\``,
  )
