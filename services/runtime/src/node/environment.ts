/** A node gives its services its folder in this variable. */
export const NODE_FOLDER = 'NEXUS_NODE_FOLDER'

/** Undefined unless a node runs this process. */
export const nodeFolder = (): string | undefined => process.env[NODE_FOLDER] || undefined
