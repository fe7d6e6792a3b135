export * from '@nexus/lib/browser/fflate'
