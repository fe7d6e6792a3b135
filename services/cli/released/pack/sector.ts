export * from '@nexus/evidence/conformance/sector'
