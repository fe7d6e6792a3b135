export * from '@nexus/cover/legacy/policy/quote-file'
