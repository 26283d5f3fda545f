"""What a pass leaves open: doubts, guesses and gaps of coverage."""
