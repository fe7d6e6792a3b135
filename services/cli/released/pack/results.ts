export * from '@nexus/evidence/conformance/results'
