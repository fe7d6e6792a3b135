export * from '@nexus/evidence/conformance/source'
