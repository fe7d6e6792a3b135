export * from '@nexus/evidence/conformance/conformity'
