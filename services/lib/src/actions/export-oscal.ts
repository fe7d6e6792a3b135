import { createComponentDefinition } from '@nexus/payout/exports/oscal'

export type ExportOscalReturnType = ReturnType<typeof createComponentDefinition>

/**
 * Returns an OSCAL 1.1.3 component definition. It maps NIST SP 800-53 controls to invariants, tests and the operator's duties.
 * @example
 * console.log(JSON.stringify(exportOscal(), null, 2))
 */
export const exportOscal = (): ExportOscalReturnType => createComponentDefinition()
