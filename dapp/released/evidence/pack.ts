export * from '@nexus/evidence/aep/open-pack'
